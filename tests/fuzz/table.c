/* A CSV file in any encoding, read as a table of the configuration and as a survey export. */
#include "config/csv.h"
#include "config/response_file.h"
#include "harness.h"

static void row_check(void *userdata, Text json)
{
        ResponseFile *file = userdata;
        const JsonValue *root;
        must(!file->is_table || json_read_in(file->arena, json, &root) == JSON_FAULT_NONE);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
        static const CsvColumn columns[] = { { "id", true, .aliases = "territory" }, { "name" }, { "from" } };
        static const CsvLayout layout = { "people", columns, COUNT_OF(columns), 1u << 2 };
        CLEANUP(report_freep) Report *report = report_new();
        const Text bytes = { (const char *)data, size };
        CsvTable table = { 0 };
        int r = csv_read(report->arena, TEXT("x.csv"), bytes, &layout, NULL, report, &table);
        must((r < 0) == (report->errors > 0));
        for (size_t i = 0; i < table.count; i++)
                must(text_is_utf8(table.rows[i].cells[0]));
        for (int has_wanted = 0; has_wanted <= 1; has_wanted++) {
                ResponseFile file = response_file_from_bytes(bytes, report->arena);
                const TextList wanted = { (Text[]){ TEXT("id") }, 1 };
                file.options.wanted = has_wanted ? &wanted : NULL;
                const char *fault = response_file_read(&file, row_check, &file);
                must(!fault || *fault);
                response_file_close(&file);
        }
        return 0;
}
