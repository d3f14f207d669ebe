/* Message texts, one file a message: alert.mustache, and alert.shared.mustache for rooms; in other languages in folders of
 * their own: de/alert.mustache. */
#include <errno.h>
#include <string.h>

#include "config/file_encoding.h"
#include "config/loader.h"
#include "files/file.h"
#include "message/details.h"
#include "message/wording_customer.h"

enum {
        TEMPLATE_BYTES_MAX = 65536
};

/* The message of "alert.mustache", or of "alert.shared.mustache" for rooms. False after reporting that there is none. */
static bool template_name(Loader *l, Text file, Text name, Message *ret_message, bool *ret_is_shared)
{
        Suggestion nearest = suggestion_for(name);
        for (int i = 0; i < 2 * MESSAGE_MAX; i++) {
                Message message = (Message)(i / 2);
                bool is_shared = i % 2;
                Text known =
                        arena_textf(l->scratch, "%s%s.mustache", message_text(message), is_shared ? ".shared" : "");
                *ret_message = message;
                *ret_is_shared = is_shared;
                if (text_equal(known, name))
                        return true;
                if (!is_shared || message_has(message, KIND_FOR_ROOMS))
                        suggestion_offer(&nearest, known);
        }
        report_error(l->report, file, 0, "unknown template name%s", suggestion_text(&nearest, l->scratch));
        return false;
}

static void template_read(Loader *l, Text folder, Text name, size_t language)
{
        Text file = arena_textf(l->scratch, TEXT_F "/" TEXT_F, TEXT_ARG(folder), TEXT_ARG(name)), content;
        Message message;
        bool is_shared;
        Mustache *template;
        TextFault fault;
        if (!template_name(l, file, name, &message, &is_shared))
                return;
        const FieldTable *fields = &l->config->fields;
        const char *const *names =
                details_template_names(fields, l->config->sources, l->config->source_count, l->scratch);
        int r = loader_read(l, l->arena, file, TEMPLATE_BYTES_MAX, &content);
        if (is_shared && language > 0)
                report_error(l->report, file, 0, "this template is not used, because shared channels always use English");
        else if (is_shared && !message_has(message, KIND_FOR_ROOMS))
                report_error(l->report, file, 0, "this template is not used, because shared channels never receive \"%s\"", message_text(message));
        else if (r < 0)
                report_error(l->report, file, 0, "could not read the file: %s",
                             file_error_text(l->scratch, r, TEMPLATE_BYTES_MAX));
        else if (!loader_decode(l, l->arena, NULL, file, &content))
                return;
        else if (mustache_compile(l->arena, content, names, WORDING_NAME_COUNT + fields->count, &template, &fault) < 0)
                report_at(l->report, file, content, fault.offset, fault.message);
        else
                l->config->templates[language][message][is_shared] = template;

        const Mustache *read = is_for_customer(message) ? l->config->templates[language][message][is_shared] : NULL;
        for (size_t i = 0; read && i < WORDING_NAME_COUNT + fields->count; i++)
                if (!wording_customer_has(i) && mustache_use(read, i) != MUSTACHE_UNUSED)
                        report_warning(l->report, file, 0, "{{%s}} is empty in messages to the customer", names[i]);
}

static void translations_read(Loader *l, Text folder, Text tag, size_t language)
{
        FolderList list;
        Text inner = arena_textf(l->scratch, TEXT_F "/" TEXT_F, TEXT_ARG(folder), TEXT_ARG(tag));
        int r = loader_list(l, inner, &list);
        if (r < 0)
                report_error(l->report, inner, 0, "could not list the directory: %s", strerror(-r));
        for (size_t i = 0; r >= 0 && i < list.count; i++)
                template_read(l, inner, list.names[i], language);
}

/* A custom template also serves the languages that have no translation of it. An unchanged copy of the built-in text is not
 * custom, so the built-in translations apply. */
static void translations_fill(Loader *l, Text folder)
{
        for (size_t language = 1; language < LANGUAGE_MAX; language++) {
                const char *tag = language_tag(language_of(language));
                bool is_read = false;
                for (size_t i = 0; i < l->config->roster.person_count; i++)
                        is_read |= language_find(l->config->roster.persons[i].language) == language_of(language);
                bool is_customers = l->config->customers.language == language_of(language);
                for (size_t i = 0; i < l->config->source_count; i++)
                        is_customers |= l->config->sources[i].place_of[FIELD_LANGUAGE] != NULL;
                for (Message m = 0; m < MESSAGE_MAX; m++) {
                        const Mustache *custom = l->config->templates[0][m][0],
                                       **translated = &l->config->templates[language][m][0];
                        if (!custom || *translated ||
                            text_equal(mustache_source(custom), wording_default(m, false, NULL)))
                                continue;
                        *translated = custom;
                        if (is_for_customer(m) ? l->config->customers.sends[m] && is_customers : is_read)
                                report_warning(
                                        l->report, folder, 0,
                                        "%s/%s.mustache is missing, so recipients with language \"%s\" get the untranslated template",
                                        tag, message_text(m), tag);
                }
        }
}

/* 0: it is a file. */
static size_t language_of_folder(Text name)
{
        const Language *language = language_find(name);
        return language && text_is(name, language_tag(language)) ? language_index(language) : 0;
}

void load_templates(Loader *l)
{
        Setting *setting = setting_child(l->tree->main, "templates");
        FolderList list;
        if (!setting || setting->is_bad)
                return;
        int r = loader_list(l, setting->text, &list);
        if (r == -ENOENT && setting->is_default) {
                setting->is_bad = true; /* so that -T does not name a folder that is not there */
                return;
        }
        if (r < 0) {
                setting_error(l, setting, "templates: could not list the directory %s: %s", quoted(l, setting->text),
                              strerror(-r));
                return;
        }
        for (size_t i = 0; i < list.count; i++) {
                size_t language = language_of_folder(list.names[i]);
                if (language > 0)
                        translations_read(l, setting->text, list.names[i], language);
                else if (!text_is(list.names[i], "README"))
                        template_read(l, setting->text, list.names[i], 0);
        }
        translations_fill(l, setting->text);
}
