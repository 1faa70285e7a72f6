#include "server/yaml/config_file.h"

#include "server/yaml/config_reader.h"

enum { MEMBERS_MAX = 1024, KEYSPACES_MAX = 32 };

#define GENERAL_SETTING(group, key, ...) CONFIG_TEXT_AT(config_file, #key, group.key),
#define DAEMON_SETTING(key, type, standard, flag, traits, meaning)                                 \
    CYAML_FIELD_STRING_PTR(#key,                                                                   \
                           CYAML_FLAG_POINTER | CYAML_FLAG_OPTIONAL |                              \
                               ((traits)&DAEMON_VITAL ? CONFIG_NOT_NULL : 0),                      \
                           struct config_file, key, 0, CONFIG_TEXT_MAX),

static const cyaml_schema_field_t MEMBER_FIELDS[] = {
    CYAML_FIELD_STRING_PTR("name", CYAML_FLAG_POINTER, struct member_file, name, 1, 63),
    CYAML_FIELD_STRING_PTR("address", CYAML_FLAG_POINTER, struct member_file, address, 1,
                           CONFIG_TEXT_MAX),
    CONFIG_TEXT(member_file, client_address),
    CONFIG_TEXT(member_file, host),
    CONFIG_TEXT(member_file, rack),
    CONFIG_TEXT(member_file, datacentre),
    CYAML_FIELD_UINT("weight", CYAML_FLAG_OPTIONAL, struct member_file, weight),
    CYAML_FIELD_END,
};

/* Left out by accident, users, secrets and TLS would leave a node open. */
#define TLS_SETTING(group, key, ...) CONFIG_VITAL_TEXT(tls_texts, #key, key),
/* NOLINTBEGIN(bugprone-macro-parentheses): the keys name members. */
#define SECRET(structure, key)                                                                     \
    CONFIG_VITAL_TEXT(structure, #key, key.text),                                                  \
        CONFIG_VITAL_TEXT(structure, #key "_file", key.file),                                      \
        CONFIG_VITAL_TEXT(structure, #key "_env", key.env)
#define USER_SECRET(key)                                                                           \
    SECRET(user_file, key), CONFIG_VITAL_TEXT(user_file, #key "_sha256", key.sha256)
/* NOLINTEND(bugprone-macro-parentheses) */

static const cyaml_schema_value_t WORD = {
    CYAML_VALUE_STRING(CYAML_FLAG_POINTER, char, 1, USER_PATTERN_BYTES_MAX)};

static const cyaml_schema_field_t USER_FIELDS[] = {
    CYAML_FIELD_STRING_PTR("name", CYAML_FLAG_POINTER, struct user_file, name, 1, USER_NAME_MAX),
    USER_SECRET(password),
    USER_SECRET(second_password),
    CYAML_FIELD_SEQUENCE("keys", CYAML_FLAG_POINTER | CYAML_FLAG_OPTIONAL, struct user_file, keys,
                         &WORD, 0, USER_PATTERNS_MAX),
    CYAML_FIELD_SEQUENCE("databases", CYAML_FLAG_POINTER | CYAML_FLAG_OPTIONAL | CONFIG_NOT_NULL,
                         struct user_file, databases, &WORD, 1, DATABASES_MAX),
    CYAML_FIELD_SEQUENCE("allow", CYAML_FLAG_POINTER, struct user_file, allow, &WORD, 0,
                         USER_PATTERNS_MAX),
    CYAML_FIELD_END,
};
static const cyaml_schema_value_t USER_ENTRY = {
    CYAML_VALUE_MAPPING(CYAML_FLAG_DEFAULT, struct user_file, USER_FIELDS)};

static const cyaml_schema_field_t KEYSPACE[] = {KEYSPACE_SETTINGS(CONFIG_SETTING) CYAML_FIELD_END};
static const cyaml_schema_field_t STORE[] = {STORE_SETTINGS(CONFIG_SETTING) CYAML_FIELD_END};
static const cyaml_schema_field_t TIMING[] = {TIMING_SETTINGS(CONFIG_SETTING) CYAML_FIELD_END};
static const cyaml_schema_field_t LIMITS[] = {LIMITS_SETTINGS(CONFIG_SETTING) CYAML_FIELD_END};
static const cyaml_schema_field_t TLS[] = {TLS_SETTINGS(TLS_SETTING) CYAML_FIELD_END};

static const cyaml_schema_value_t MEMBER_ENTRY = {
    CYAML_VALUE_MAPPING(CYAML_FLAG_DEFAULT, struct member_file, MEMBER_FIELDS)};
static const cyaml_schema_value_t KEYSPACE_ENTRY = {
    CYAML_VALUE_MAPPING(CYAML_FLAG_DEFAULT, struct keyspace_texts, KEYSPACE)};

static const cyaml_schema_field_t FILE_FIELDS[] = {
    CONFIG_TEXT(config_file, cluster),
    CONFIG_TEXT(config_file, node),
    CONFIG_TEXT(config_file, join),
    SECRET(config_file, password),
    SECRET(config_file, second_password),
    SECRET(config_file, peer_secret),
    SECRET(config_file, second_peer_secret),
    CYAML_FIELD_SEQUENCE("users", CYAML_FLAG_POINTER | CYAML_FLAG_OPTIONAL | CONFIG_NOT_NULL,
                         struct config_file, users, &USER_ENTRY, 1, USERS_MAX),
    CYAML_FIELD_SEQUENCE("members", CYAML_FLAG_POINTER | CYAML_FLAG_OPTIONAL, struct config_file,
                         members, &MEMBER_ENTRY, 1, MEMBERS_MAX),
    CYAML_FIELD_SEQUENCE("keyspaces", CYAML_FLAG_POINTER | CYAML_FLAG_OPTIONAL, struct config_file,
                         keyspaces, &KEYSPACE_ENTRY, 1, KEYSPACES_MAX),
    CYAML_FIELD_MAPPING("store", CYAML_FLAG_OPTIONAL, struct config_file, store, STORE),
    CYAML_FIELD_MAPPING("timing", CYAML_FLAG_OPTIONAL, struct config_file, timing, TIMING),
    CYAML_FIELD_MAPPING("limits", CYAML_FLAG_OPTIONAL, struct config_file, limits, LIMITS),
    CYAML_FIELD_MAPPING("tls", CYAML_FLAG_OPTIONAL | CONFIG_NOT_NULL, struct config_file, tls, TLS),
    DAEMON_SETTINGS(DAEMON_SETTING) GENERAL_SETTINGS(GENERAL_SETTING) CYAML_FIELD_END,
};

static const cyaml_schema_value_t SCHEMA = {
    CYAML_VALUE_MAPPING(CYAML_FLAG_POINTER, struct config_file, FILE_FIELDS)};

struct config_file *config_file_load(struct bytes text, struct config_problem *problem) {
    return config_read(text, &SCHEMA, problem);
}

void config_file_free(struct config_file *file) {
    config_free(file, &SCHEMA);
}
