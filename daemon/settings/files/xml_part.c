#include "xml_part.h"

#include <errno.h>
#include <expat.h>
#include <unistd.h>
#include <zip.h>

#include "base/buffer.h"
#include "files/report.h"

enum {
        CHUNK_BYTES = 64 << 10,
        TOKEN_BYTES_MAX = 1 << 20, /* a cell has at most 32,767 characters */
        DEPTH_MAX = 64,
};

struct XmlArchive {
        Arena *arena;
        zip_t *zip;
};

typedef struct XmlReader {
        XML_Parser parser;
        const XmlHandlers *handlers;
        void *userdata;
        Buffer content;
        int depth;
        int64_t bytes_since_tag; /* Bytes read since the last start tag, counted in whole chunks. */
        bool is_stopped;
        const char *fault;
} XmlReader;

const char *xml_archive_open(int fd, Arena *arena, XmlArchive **ret)
{
        const int copy = dup(fd);
        if (copy < 0)
                return strerror(errno);
        zip_t *zip = zip_fdopen(copy, 0, NULL);
        if (!zip) {
                (void)close(copy);
                return "it is a corrupt or truncated spreadsheet or archive";
        }
        *ret = arena_new_of(arena, XmlArchive);
        **ret = (XmlArchive){ arena, zip };
        return NULL;
}

XmlArchive *xml_archive_free(XmlArchive *archive)
{
        if (archive)
                zip_discard(archive->zip);
        return NULL;
}

/* Returns the part's index in the archive, or a negative number. It also tries the path with backslashes, which some
 * Windows libraries write. */
static zip_int64_t part_index(XmlArchive *archive, Text path)
{
        const zip_int64_t index = zip_name_locate(archive->zip, path.data, ZIP_FL_NOCASE);
        if (index >= 0)
                return index;
        Buffer name = buffer_in(archive->arena);
        for (size_t i = 0; i < path.len; i++)
                buffer_put(&name, path.data[i] == '/' ? TEXT("\\") : (Text){ path.data + i, 1 });
        return zip_name_locate(archive->zip, buffer_text(&name).data, ZIP_FL_NOCASE);
}

bool xml_part_exists(XmlArchive *archive, Text path)
{
        return path.data && part_index(archive, path) >= 0;
}

static Text local_name(const char *name)
{
        const char *colon = strchr(name, ':');
        return text_from(colon ? colon + 1 : name);
}

Text xml_attribute(const char **attributes, const char *name)
{
        for (; *attributes; attributes += 2)
                if (text_is(local_name(*attributes), name))
                        return text_from(attributes[1]);
        return TEXT_NONE;
}

static void reader_stop(XmlReader *r, const char *fault)
{
        r->fault = fault;
        r->is_stopped = true;
        (void)XML_StopParser(r->parser, XML_FALSE);
}

static void element_start(void *userdata, const char *name, const char **attributes)
{
        XmlReader *r = userdata;
        r->content.len = 0;
        r->bytes_since_tag = 0;
        if (++r->depth > DEPTH_MAX)
                reader_stop(r, "elements are nested too deeply");
        else if (r->handlers->start && !r->handlers->start(r->userdata, local_name(name), attributes))
                reader_stop(r, NULL);
}

static void element_end(void *userdata, const char *name)
{
        XmlReader *r = userdata;
        r->depth--;
        if (!r->is_stopped && r->handlers->end &&
            !r->handlers->end(r->userdata, local_name(name), buffer_text(&r->content)))
                reader_stop(r, NULL);
        r->content.len = 0;
}

static void content_add(void *userdata, const char *text, int len)
{
        buffer_put(&((XmlReader *)userdata)->content, (Text){ text, (size_t)len });
}

/* Workbooks have no document type declaration, and its entities could expand to a huge text. */
static void doctype_refuse(void *userdata, const char *name UNUSED, const char *system UNUSED,
                           const char *public UNUSED, int has_subset UNUSED)
{
        reader_stop(userdata, "it has a document type declaration");
}

/* Parses the part in chunks. The size in the archive's directory may be false, so the limit also applies to the
 * bytes actually read. */
static const char *part_parse(XmlReader *r, zip_file_t *file, uint64_t declared_bytes, Arena *arena)
{
        const int64_t bytes_max = (int64_t)r->handlers->bytes_max_mib << 20;
        for (int64_t total = 0, got = 1; got > 0;) {
                if (declared_bytes > (uint64_t)bytes_max || total > bytes_max)
                        return arena_textf(arena,
                                           "it is too large when unpacked (limit: %d MiB); save the sheet as CSV",
                                           r->handlers->bytes_max_mib)
                                .data;
                if (r->bytes_since_tag > TOKEN_BYTES_MAX)
                        return "a cell or tag is too large (limit: 1 MiB)";
                void *chunk = XML_GetBuffer(r->parser, CHUNK_BYTES);
                must(chunk != NULL);
                got = zip_fread(file, chunk, CHUNK_BYTES);
                if (got < 0)
                        return zip_file_strerror(file);
                total += got;
                r->bytes_since_tag += got;
                if (XML_ParseBuffer(r->parser, (int)got, got == 0) != XML_STATUS_OK)
                        return r->is_stopped ? r->fault : XML_ErrorString(XML_GetErrorCode(r->parser));
        }
        return NULL;
}

const char *xml_part_read(XmlArchive *archive, Text path, const XmlHandlers *handlers, void *userdata)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(4096);
        XmlReader r = { XML_ParserCreate(NULL), handlers, userdata, buffer_in(scratch) };
        zip_stat_t info;
        must(r.parser != NULL);
        XML_SetUserData(r.parser, &r);
        XML_SetElementHandler(r.parser, element_start, element_end);
        XML_SetCharacterDataHandler(r.parser, content_add);
        XML_SetStartDoctypeDeclHandler(r.parser, doctype_refuse);
        const zip_int64_t index = part_index(archive, path);
        zip_file_t *file = index >= 0 && zip_stat_index(archive->zip, (zip_uint64_t)index, 0, &info) == 0
                                   ? zip_fopen_index(archive->zip, info.index, 0)
                                   : NULL;
        const char *fault = file ? part_parse(&r, file, info.size, scratch) : zip_strerror(archive->zip);
        if (fault)
                fault = arena_textf(archive->arena, "in workbook part %s: %s", report_quote(scratch, path), fault).data;
        if (file)
                (void)zip_fclose(file);
        XML_ParserFree(r.parser);
        return fault;
}
