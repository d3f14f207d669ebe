/* xml_part.h - streams an XML file of a ZIP archive to callbacks, within limits on its size and depth.
 * Owns:    the open archive.
 * Errors:  a message in the arena; NULL means success. */
#pragma once

#include "base/arena.h"

typedef struct XmlArchive XmlArchive;

/* The callbacks get element names without a namespace prefix. A callback may be NULL, and returns false to stop
 * reading. */
typedef struct XmlHandlers {
        bool (*start)(void *userdata, Text name, const char **attributes);
        bool (*end)(void *userdata, Text name, Text content); /* content is the text since the last tag. */
        int bytes_max_mib;
} XmlHandlers;

const char *xml_archive_open(int fd, Arena *arena, XmlArchive **ret) MUST_CHECK;
XmlArchive *xml_archive_free(XmlArchive *archive);
DEFINE_CLEANUP(XmlArchive, xml_archive_free)

bool xml_part_exists(XmlArchive *archive, Text path);
const char *xml_part_read(XmlArchive *archive, Text path, const XmlHandlers *handlers, void *userdata) MUST_CHECK;

Text xml_attribute(const char **attributes, const char *name); /* Returns an absent text if there is no such attribute. */
