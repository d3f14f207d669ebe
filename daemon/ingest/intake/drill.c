/* drill.c - the answer of a drill, into its topic. The turn waits for it, and says if it does not come. */
#include "feeding.h"

void on_drill(void *userdata UNUSED, int64_t number UNUSED, int error)
{
        if (error < 0)
                notice_log(NOTICE_DRILL_FAILED, ABOUT_NOTHING, "the test response could not be written: %s",
                           topic_error_words(error));
}

void feed_drill(Feed *f, const BatchCounts *figures)
{
        if (figures->drill_fault.data)
                notice_log(NOTICE_DRILL_FAILED, ABOUT_NOTHING, TEXT_F, TEXT_ARG(figures->drill_fault));
        if (figures->drill_key.data && f->config->drill.source)
                on_drill(f, 0, intake_write_drill(f->intake, figures->drill_key));
}
