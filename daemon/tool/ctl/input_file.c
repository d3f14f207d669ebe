#include "ctl/input_file.h"

#include <errno.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/encoding.h"
#include "control/progress.h"
#include "files/report.h"
#include "files/workbook.h"
#include "setup/contradiction.h"
#include "setup/reservoir.h"
#include "text/sink.h"

/* Opens an unnamed temporary file. Falls back to memory, because a container may have no writable /tmp. */
static FILE *temporary_file_open(void)
{
        FILE *file = tmpfile();
        return file ? file : fdopen(memfd_create("closedloop", MFD_CLOEXEC), "w+");
}

static void file_stream_replace(ResponseFile *f, FILE *with)
{
        response_file_close(f);
        f->file = with;
        f->bytes = ftell(with);
}

static bool pipe_copy_to_temporary_file(ResponseFile *f)
{
        char bytes[BUFSIZ];
        FILE *copy = temporary_file_open();
        if (!copy)
                return false;
        for (size_t got; !ferror(copy) && (got = fread(bytes, 1, sizeof(bytes), f->file)) > 0;)
                (void)fwrite(bytes, 1, got, copy);
        const bool is_copied = !ferror(f->file) && !ferror(copy) && fflush(copy) == 0;
        const int error = errno;
        file_stream_replace(f, copy);
        errno = error;
        return is_copied;
}

/* Opens the file or standard input. A pipe is copied to a temporary file if it is read twice, or may need converting:
 * a workbook starts with "PK", and the mark of UTF-16 or UTF-32 with 0xff, 0xfe or 0. Returns false with errno set. */
static bool stream_open(ResponseFile *f, Text path, InputPasses passes)
{
        struct stat info;
        f->file = text_is(path, "-") ? fdopen(dup(STDIN_FILENO), "r") : fopen(path.data, "re");
        if (!f->file || fstat(fileno(f->file), &info) < 0)
                return false;
        f->bytes = S_ISREG(info.st_mode) ? info.st_size : 0;
        const int first = ungetc(getc(f->file), f->file);
        const bool may_need_converting = first == 'P' || first == 0 || first >= 0xfe;
        if (ferror(f->file))
                return false;
        return S_ISREG(info.st_mode) || (passes == INPUT_READ_ONCE && !may_need_converting) ||
               pipe_copy_to_temporary_file(f);
}

static bool file_convert_if_workbook(Request *q, Text path, SheetWanted sheet, ResponseFile *f)
{
        char start[4];
        WorkbookResult result;
        if (pread(fileno(f->file), start, sizeof(start), 0) != sizeof(start) || memcmp(start, "PK\x03\x04", 4) != 0)
                return !sheet.name.data || request_fail(q, ERROR_USAGE, "--sheet applies only to an .xlsx workbook");
        FILE *csv = temporary_file_open();
        if (!csv)
                return request_fail(q, ERROR_IO, "could not create a temporary file: %s", strerror(errno));
        const char *fault = workbook_convert(fileno(f->file), sheet, csv, q->arena, &result);
        if (fault || !result.sheet.data) {
                (void)fclose(csv);
                return result.needs_sheet ? request_fail(q, ERROR_USAGE, "%s", fault)
                                          : input_file_check(q, path, fault);
        }
        file_stream_replace(f, csv);
        f->sheet = result.sheet;
        response_file_warn(f, result.other_sheets);
        response_file_warn(f, result.formulas);
        response_file_warn(f, result.dates);
        return true;
}

typedef struct FileConversion {
        char *mapped;
        size_t len;
        FILE *utf8;
} FileConversion;

/* Releases the pages that have been read, so that a large file needs no more memory than a small one. */
static void piece_write(void *userdata, Text piece)
{
        const FileConversion *c = userdata;
        (void)fwrite(piece.data, 1, piece.len, c->utf8);
        (void)madvise(c->mapped, c->len, MADV_DONTNEED);
}

static const char *mapped_convert_to_utf8(ResponseFile *f, char *mapped, size_t len, const char *declared)
{
        const Text bytes = { mapped, len };
        const char *encoding = encoding_choose(bytes, declared);
        if (!encoding)
                return NULL;
        FILE *utf8 = temporary_file_open();
        if (!utf8)
                return strerror(errno);
        const unsigned invalid_line =
                encoding_convert(bytes, encoding, piece_write, &(FileConversion){ mapped, len, utf8 });
        const char *fault = fflush(utf8) != 0 || ferror(utf8) ? strerror(errno) : NULL;
        file_stream_replace(f, utf8);
        f->encoding = encoding == declared ? declared : NULL;
        return invalid_line > 0 ? response_file_encoding_fault(f, invalid_line, bytes, declared) : fault;
}

static const char *file_convert_to_utf8(ResponseFile *f, const char *declared)
{
        if (f->bytes == 0)
                return NULL;
        const size_t len = (size_t)f->bytes;
        char *bytes = mmap(NULL, len, PROT_READ, MAP_PRIVATE, fileno(f->file), 0);
        if (bytes == MAP_FAILED)
                return strerror(errno);
        const char *fault = mapped_convert_to_utf8(f, bytes, len, declared);
        (void)munmap(bytes, len);
        return fault;
}

static bool file_open(Request *q, Text path, SheetWanted sheet, Text encoding, InputPasses passes, ResponseFile *ret)
{
        const char *declared = encoding_of_option(encoding, q->arena);
        if (encoding.data && !declared)
                return request_fail(q, ERROR_USAGE,
                                    "unknown encoding %s; use a name such as windows-1252, macintosh or shift_jis",
                                    report_quote(q->arena, encoding));
        ResponseFile f = { q->arena, .progress = progress_set };
        if (!stream_open(&f, path, declared ? INPUT_READ_AGAIN : passes)) {
                (void)request_fail(q, ERROR_NOT_FOUND, "could not read \"%s\": %s", path.data, strerror(errno));
        } else if (file_convert_if_workbook(q, path, sheet, &f) &&
                   input_file_check(q, path, file_convert_to_utf8(&f, declared))) {
                *ret = f;
                return true;
        }
        response_file_close(&f);
        return false;
}

bool input_file_open(Request *q, Text path, InputChoice choice, InputPasses passes, ResponseFile *ret)
{
        return file_open(q, path, (SheetWanted){ choice.sheet }, choice.encoding, passes, ret);
}

/* Returns true if the sheet has individual responses with a score. `userdata` is the value of --score. A summary
 * sheet is rejected: it has few rows, averages, or a count for each score. */
static bool sheet_has_score(const void *userdata, Text csv)
{
        enum {
                RESPONSES_MIN = 3
        };
        CLEANUP(arena_freep) Arena *arena = arena_new(16384);
        const Text *given = userdata;
        ResponseFile file = response_file_from_bytes(csv, arena);
        ResponseSample s = { 0 };
        const char *fault = sample_read_file(&file, &s);
        response_file_close(&file);
        if (fault || s.count < RESPONSES_MIN)
                return false;
        const SampleLeaf *leaf = NULL;
        const ScoreCandidates found = score_candidates(&s);
        if (given->data && !text_integer(*given, &(int64_t){ 0 }))
                return !sample_find_chosen_leaf(&s, *given, &leaf);
        if (!found.is_named && !found.is_certain)
                return false;
        leaf = found.leaves.items[0];
        SourcePlan plan = { .scores = { score_scale_detect(&s, leaf) },
                            .detected = fields_detect(&s, leaf, WALL_NONE, false) };
        return !plan.scores->may_be_summary && !contradiction_check_summary_table(&s, &plan);
}

bool input_responses_open(Request *q, Text path, InputChoice choice, InputPasses passes, ResponseFile *ret)
{
        const SheetWanted sheet = { choice.sheet, sheet_has_score, &choice.score };
        return file_open(q, path, sheet, choice.encoding, passes, ret);
}

bool input_file_check(Request *q, Text path, const char *fault)
{
        return !fault || request_fail(q, ERROR_REFUSED, "cannot read \"%s\": %s", path.data, fault);
}

void input_file_close(ResponseFile *f)
{
        if (f->warnings.count > 0)
                progress_end();
        for (size_t i = 0; i < f->warnings.count; i++)
                fprintf(stderr, "closedloopctl: warning: " TEXT_F "\n",
                        TEXT_ARG(sink_terminal(f->arena, f->warnings.texts[i])));
        response_file_close(f);
}
