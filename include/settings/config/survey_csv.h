/* survey_csv.h - converts a survey tool's CSV export to JSON responses, one per line, for response_file.h.
 * Each column is placed at the path of the source's field that it belongs to, so the mapping of the Kafka topic also reads
 * the export. A column is found by the whole path, by its last part, by the field's name, or by a customary heading. The
 * extra header rows of Qualtrics and SurveyMonkey give further headings.
 * Owns:    nothing; results are in the arena. */
#pragma once

#include "config/config.h"
#include "rules/expr.h"

/* Marks a row with more cells than the header, which may be in the wrong columns. */
#define SURVEY_SHIFTED_KEY "_shifted"

typedef struct SurveyOptions {
        const Config *config;
        const Source *source; /* If NULL, the headings become the JSON keys. */
        /* The headings that the user has named, or NULL. If they are set, rows keep their positions: an empty row
         * yields an empty object, and a faulty row causes only a warning. */
        const TextList *wanted;
} SurveyOptions;

/* Returns whether the text looks like CSV and not JSON. The beginning of the file, in UTF-8, is enough. */
bool survey_is_csv(Text text);

/* The caller passes the text in parts that end at a line end; the first part must hold the header. survey_csv_open()
 * and survey_csv_rows() remove what they have read from *text. The caller must put the remainder in front of the
 * next part. */
typedef struct SurveyReader SurveyReader;
SurveyReader *survey_csv_open(const SurveyOptions *options, Text *text, Arena *arena);
/* Calls visit() with the JSON of each row. Returns NULL, or an error message with the line number. */
const char *survey_csv_rows(SurveyReader *r, Text *text, bool is_last, void (*visit)(void *, Text), void *userdata);

/* Returns whether the dates in the first part leave the order of day and month open. */
bool survey_csv_has_ambiguous_dates(const SurveyReader *r);
Text survey_csv_warning(const SurveyReader *r);             /* Returns a warning about faulty rows, or an absent text. */

/* Returns a JSON object that maps each heading to two texts from the extra header rows: the question, and its ID or
 * null. */
const JsonValue *survey_csv_questions(const SurveyReader *r, Arena *arena);
