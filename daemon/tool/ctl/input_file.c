#include "ctl/input_file.h"

#include <errno.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include "control/progress.h"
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

/* Opens the file or standard input. A pipe is copied to a temporary file if it is read twice or may be a workbook,
 * which starts with "PK". Returns false with errno set. */
static bool stream_open(ResponseFile *f, Text path, InputPasses passes)
{
        struct stat info;
        f->file = text_is(path, "-") ? fdopen(dup(STDIN_FILENO), "r") : fopen(path.data, "re");
        if (!f->file || fstat(fileno(f->file), &info) < 0)
                return false;
        f->bytes = S_ISREG(info.st_mode) ? info.st_size : 0;
        const bool may_be_workbook = ungetc(getc(f->file), f->file) == 'P';
        if (ferror(f->file))
                return false;
        return S_ISREG(info.st_mode) || (passes == INPUT_READ_ONCE && !may_be_workbook) ||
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
        return true;
}

static bool file_open(Request *q, Text path, SheetWanted sheet, InputPasses passes, ResponseFile *ret)
{
        ResponseFile f = { q->arena, .progress = progress_set };
        const bool is_open =
                stream_open(&f, path, passes)
                        ? file_convert_if_workbook(q, path, sheet, &f)
                        : request_fail(q, ERROR_NOT_FOUND, "could not read \"%s\": %s", path.data, strerror(errno));
        if (is_open)
                *ret = f;
        else
                response_file_close(&f);
        return is_open;
}

bool input_file_open(Request *q, Text path, Text sheet, InputPasses passes, ResponseFile *ret)
{
        return file_open(q, path, (SheetWanted){ sheet }, passes, ret);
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

bool input_responses_open(Request *q, Text path, SheetChoice choice, InputPasses passes, ResponseFile *ret)
{
        return file_open(q, path, (SheetWanted){ choice.sheet, sheet_has_score, &choice.score }, passes, ret);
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
