/* fit_watch.c - what does not fit between a source and its messages is said in the log and in status. */
#include <stdlib.h>

#include "feeding.h"

enum {
        LOOKS_A_SECOND = 50 /* answers: next to nothing of a busy second, and all of a quiet one */
};

static const NoticeId MISFIT_NOTICES[] = { NOTICE_FIELD_MISSING,    NOTICE_NOTHING_JUDGED,    NOTICE_SHARE_CHANGED,
                                           NOTICE_SCORE_UNREADABLE, NOTICE_TERRITORY_UNKNOWN, NOTICE_FIELD_ABSENT,
                                           NOTICE_OWNER_UNKNOWN, NOTICE_NUMBER_AMBIGUOUS, NOTICE_TIME_SHIFTED,
                                           NOTICE_FITS_AGAIN };

void fits_renew(Feed *f, const Config *before)
{
        Fit *old = f->fits;
        const Config *config = f->config;
        f->fits = calloc(config->source_count, sizeof(Fit));
        must(f->fits != NULL);
        for (size_t i = 0; old && i < before->source_count; i++) {
                const Source *was = &before->sources[i], *is = config_source(config, was->name);
                if (is && fit_settings(was, &before->fields, &before->rules) == fit_settings(is, &config->fields, &config->rules))
                        f->fits[is - config->sources] = old[i];
                else if (is && fit_mapping(was, &config->rules) == fit_mapping(is, &config->rules))
                        f->fits[is - config->sources].memory = old[i].memory;
        }
        for (size_t i = 0; old && i < config->source_count; i++) {
                if (!text_equal(before->lists[LIST_TERRITORIES], config->lists[LIST_TERRITORIES]))
                        fit_forget_routing(&f->fits[i], MISFIT_TERRITORY);
                if (!text_equal(before->lists[LIST_PEOPLE], config->lists[LIST_PEOPLE]) ||
                    !text_equal(before->lists[LIST_GROUPS], config->lists[LIST_GROUPS]) ||
                    !routes_have_owner(&config->routes, ROUTE_OWNER_FIELD))
                        fit_forget_routing(&f->fits[i], MISFIT_OWNER);
        }
        free(old);
        free(f->judged);
        f->judged = calloc(config->source_count, sizeof(*f->judged));
        must(f->judged != NULL);
        observer_sample_mapping(f->classifier->observer, f->fits, LOOKS_A_SECOND);
}

const Fit *feed_fit(const Feed *f, size_t source)
{
        return &f->fits[source];
}

static bool is_problem(const Misfit *m)
{
        return !misfit_is_of_routing(m) && m->what != MISFIT_SHARE && !m->is_hint;
}

typedef struct MisfitList {
        const Misfit *items[MISFITS_MAX];
        size_t count;
} MisfitList;

static MisfitList misfits_select(const Fit *fit, NoticeId id, bool only_news)
{
        MisfitList list = { 0 };
        for (const Misfit *m = fit->misfits; m < fit->misfits + fit->misfit_count; m++) {
                const bool is_current = !m->is_dismissed && !(only_news && m->is_told);
                if (m->is_over ? id == NOTICE_FITS_AGAIN && is_problem(m) : id == misfit_notice(m) && is_current)
                        list.items[list.count++] = m;
        }
        return list;
}

static bool has_new_keys(const MisfitList *list, size_t index)
{
        for (size_t i = 0; i < index; i++)
                if (strcmp(list->items[i]->keys, list->items[index]->keys) == 0)
                        return false;
        return list->items[index]->keys[0] != '\0';
}

/* As a list, each misfit is a line that begins with a dash. The available keys follow once. */
static Text misfits_words(const Source *source, const MisfitList *list, bool as_list, Arena *arena)
{
        Buffer b = buffer_in(arena);
        for (size_t i = 0; i < list->count; i++) {
                const Misfit *m = list->items[i];
                buffer_putf(&b, "%s%s", as_list ? "\n- " : i > 0 ? "; " : "", m->words);
                if (m->what == FIELD_CUSTOMER && !m->is_over && source->anonymous == ANONYMOUS_COUNT)
                        buffer_put_literal(&b, " (flagged responses without a customer ID or contact details are only "
                                               "counted)");
        }
        const char *separator = as_list ? "\nAvailable keys: " : "; available keys: ";
        for (size_t i = 0; i < list->count; i++)
                if (has_new_keys(list, i)) {
                        buffer_putf(&b, "%s%s", separator, list->items[i]->keys);
                        separator = ", ";
                }
        return buffer_text(&b);
}

Text feed_misfits(const Feed *f, size_t source_index, NoticeId id, Arena *arena)
{
        const Source *source = &f->config->sources[source_index];
        if (id == NOTICE_MOSTLY_UNREADABLE)
                return source_health_text(f, source_index, arena);
        if (id == NOTICE_PASSED_OVER)
                return passed_words(f, source, arena);
        const MisfitList list = misfits_select(&f->fits[source_index], id, false);
        const bool is_about_fields = id == NOTICE_FIELD_MISSING || id == NOTICE_FIELD_ABSENT;
        if (!is_about_fields || list.count < 2)
                return misfits_words(source, &list, false, arena);
        return arena_textf(arena, "%zu mapped fields are missing from %s responses" TEXT_F, list.count,
                           id == NOTICE_FIELD_ABSENT ? "recent" : "all",
                           TEXT_ARG(misfits_words(source, &list, true, arena)));
}

size_t feed_misfit_count(const Feed *f, size_t source)
{
        const Fit *fit = &f->fits[source];
        size_t count = 0;
        for (size_t i = 0; i < fit->misfit_count; i++)
                count += is_problem(&fit->misfits[i]) && !fit->misfits[i].is_dismissed;
        return count;
}

int feed_dismiss(Feed *f, Text name)
{
        int count = 0;
        for (size_t i = 0; i < f->config->source_count; i++) {
                const Source *source = &f->config->sources[i];
                if (name.data && !text_equal(name, source->name))
                        continue;
                count += (int)feed_misfit_count(f, i) + source_health_dismiss(f, source);
                for (Misfit *m = f->fits[i].misfits; m < f->fits[i].misfits + f->fits[i].misfit_count; m++)
                        m->is_dismissed = !misfit_is_of_routing(m);
                count += passed_words(f, source, committer_arena(f->committer)).data != NULL;
                passed_forget(f, source->name, WALL_NONE);
        }
        return count;
}

static void misfits_tell(Feed *f, size_t index, NoticeId id)
{
        const Source *source = &f->config->sources[index];
        const MisfitList list = misfits_select(&f->fits[index], id, true);
        const Text words = misfits_words(source, &list, false, committer_arena(f->committer));
        if (words.len == 0)
                return;
        /* The value may be a customer's text. */
        if (id == NOTICE_TERRITORY_UNKNOWN || id == NOTICE_OWNER_UNKNOWN) {
                notice_log(id, about_topic(source->topic),
                           "source \"" TEXT_F "\": closedloopctl status shows an example", TEXT_ARG(source->name));
                return;
        }
        notice_log(id, about_topic(source->topic), "source \"" TEXT_F "\": " TEXT_F, TEXT_ARG(source->name),
                   TEXT_ARG(words));
}

/* Does it forget customers? A wrong territory or time does not. */
static bool passes_over(const Source *source, const Misfit *m)
{
        return m->what == FIELD_ID || m->what == MISFIT_JUDGED ||
               (m->what == MISFIT_SCORE && !m->is_over) || /* they can still be replayed once a label is added */
               (m->what == FIELD_CUSTOMER && !m->is_hint && source->anonymous != ANONYMOUS_CASE);
}

static void passed_follow(Feed *f, const Source *source, const Misfit *m)
{
        if (m->is_over) /* by itself: the same mapping would pass them over again */
                passed_forget(f, source->name, m->since);
        else
                passed_note(f, source, m->since);
}

void fits_tick(Feed *f)
{
        observer_sample_mapping(f->classifier->observer, f->fits, LOOKS_A_SECOND);
        for (size_t i = 0; i < f->config->source_count; i++) {
                Fit *fit = &f->fits[i];
                for (size_t j = 0; j < COUNT_OF(MISFIT_NOTICES); j++)
                        misfits_tell(f, i, MISFIT_NOTICES[j]);
                for (size_t j = 0; j < fit->misfit_count; j++)
                        if (passes_over(&f->config->sources[i], &fit->misfits[j]))
                                passed_follow(f, &f->config->sources[i], &fit->misfits[j]);
                fit_forget_over(fit);
                for (size_t j = 0; j < fit->misfit_count; j++)
                        fit->misfits[j].is_told = true;
        }
}
