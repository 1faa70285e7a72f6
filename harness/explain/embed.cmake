# Writes a C source with a text as a constant. Several files are joined by form feeds.
#     cmake -D TEXT=page.html -D SYMBOL=PAGE_TEMPLATE -D SOURCE=page_template.c -P embed.cmake
foreach(file ${TEXT})
    file(READ ${file} part HEX)
    list(APPEND parts ${part})
endforeach()
list(JOIN parts 0c bytes)
string(REGEX REPLACE "(..)" "'\\\\x\\1'," bytes "${bytes}")
file(WRITE ${SOURCE} "extern const char ${SYMBOL}[];\nconst char ${SYMBOL}[] = {${bytes}0};\n")
