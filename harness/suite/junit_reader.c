#include "harness/suite/junit_reader.h"

#include "engine/base/hash.h"
#include "engine/base/id_map.h"
#include "harness/scenario/name_set.h"
#include "server/text/quoting.h"

#include <errno.h>
#include <expat.h>
#include <stdio.h>

struct junit_reader {
    struct failed_tests *tests;
    struct failed_test test; /* This has no name between two <testcase> elements. */
    struct id_map seen;
    uint32_t cases, skips;
};

static const char *attribute(const char **attributes, const char *name) {
    while (*attributes != NULL && strcmp(*attributes, name) != 0)
        attributes += 2;
    return *attributes != NULL ? attributes[1] : "";
}

static void name_test(struct junit_reader *reader, const char *class, const char *name) {
    struct failed_test *test = &reader->test;
    *test = (struct failed_test){0};
    test_text_append(test->name, bytes_of_text(class));
    test_text_append(test->name,
                     bytes_of_text(class[0] != 0 || name[0] != 0 ? name : "a test without a name"));
    uint64_t id = hash64(bytes_of_text(test->name));
    while (id_map_get(&reader->seen, hash_mix(id, test->namesakes)) != NULL)
        test->namesakes++;
    id_map_put(&reader->seen, hash_mix(id, test->namesakes), reader);
}

/* Maven calls a failure flaky if a retry passes, but a test is judged by its first attempt. */
static void begin_element(void *context, const char *element, const char **attributes) {
    struct junit_reader *reader = context;
    if (strcmp(element, "testcase") == 0) {
        reader->cases++;
        name_test(reader, attribute(attributes, "classname"), attribute(attributes, "name"));
    } else if (strcmp(element, "skipped") == 0) {
        reader->skips += reader->skips < reader->cases;
    } else if (name_set_has_term("failure error flakyFailure flakyError", element)) {
        if (reader->test.name[0] == 0)
            name_test(reader, "", "an error outside the tests");
        test_text_append(reader->test.reason, bytes_of_text(attribute(attributes, "message")));
        failed_tests_put(reader->tests, &reader->test);
    }
}

static void end_element(void *context, const char *element) {
    struct junit_reader *reader = context;
    if (strcmp(element, "testcase") == 0)
        reader->test.name[0] = 0;
}

const char *junit_read(const char *path, struct failed_tests *tests, uint32_t *run) {
    struct junit_reader reader = {.tests = tests};
    const char *problem = NULL;
    char block[BUFSIZ];
    FILE *file = fopen(path, "r");
    if (file == NULL)
        return strerror(errno);
    XML_Parser parser = XML_ParserCreate(NULL);
    CHECK(parser != NULL);
    XML_SetUserData(parser, &reader);
    XML_SetElementHandler(parser, begin_element, end_element);
    for (size_t size = sizeof block; size == sizeof block && problem == NULL;) {
        size = fread(block, 1, sizeof block, file);
        if (XML_Parse(parser, block, (int)size, size < sizeof block) != XML_STATUS_OK)
            problem = XML_ErrorString(XML_GetErrorCode(parser));
    }
    XML_ParserFree(parser);
    (void)fclose(file);
    id_map_deinit(&reader.seen);
    *run = reader.cases - reader.skips;
    return problem != NULL || reader.cases > 0 ? problem : "it has no <testcase>";
}
