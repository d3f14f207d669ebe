/* The tokens by which other systems are known. */
#include "config/loader.h"

static ApiScope scope_read(Text word)
{
        return text_is(word, "admin") ? API_ADMIN : text_is(word, "act") ? API_ACT : API_READ;
}

/* Whoever guesses one can close cases. */
static void token_check(Loader *l, const Setting *group, const ApiToken *token, const ApiToken *others, size_t count)
{
        enum {
                TOKEN_BYTES_MIN = 24
        };
        const Setting *where = setting_get(group, "token");
        if (token->token.kind != SECRET_NONE && token->token.value.len < TOKEN_BYTES_MIN)
                setting_error(l, where,
                              "the token is shorter than %d characters and could be guessed; generate one with: head "
                              "-c 32 /dev/urandom | base64",
                              TOKEN_BYTES_MIN);
        for (size_t i = 0; i < count; i++) {
                if (token->name.data && text_equal(others[i].name, token->name))
                        setting_error(l, group, "another token has the same name");
                if (token->token.value.data && text_equal(others[i].token.value, token->token.value))
                        setting_error(l, where, "token %s has the same secret; give each system its own secret",
                                      quoted(l, others[i].name));
        }
}

static void person_check(Loader *l, const Setting *group, Text id)
{
        const Setting *person = setting_get(group, "person");
        Suggestion nearest = suggestion_for(person ? person->text : TEXT_NONE);
        if (!person || l->people_are_incomplete || roster_knows_person(l, id))
                return;
        const Text ambiguity = roster_ambiguity_text(&l->config->roster, id, l->scratch);
        if (ambiguity.data) {
                setting_fault(l, person, person->text, "person %s: %s; use the ID (the token is rejected)",
                              quoted(l, person->text), ambiguity.data);
                return;
        }
        for (size_t i = 0; i < l->config->roster.person_count; i++)
                suggestion_offer(&nearest, l->config->roster.persons[i].id);
        setting_fault(l, person, person->text, "person %s is not in people.csv%s (the token is rejected)", quoted(l, person->text),
                      suggestion_text(&nearest, l->scratch));
}

void load_api(Loader *l)
{
        const Setting *api = setting_get(l->tree->main, "api"), *list = setting_get(api, "tokens"), *group = NULL;
        if (!list)
                return;
        if (!setting_child(l->tree->main, "web"))
                setting_error(l, api, "the API requires the web section, because it uses the same port");
        ApiToken *tokens = arena_array(l->arena, ApiToken, setting_count(list) + 1);
        size_t count = 0;
        while ((group = setting_item(list, group))) {
                ApiToken *token = &tokens[count];
                *token = (ApiToken){ .name = setting_text(group, "name"),
                                     .scope = scope_read(setting_text(group, "scope")),
                                     .person = setting_text(group, "person"),
                                     .territory = setting_text(group, "territory"),
                                     .asked_until = arena_new_of(l->arena, MonoTime) };
                (void)secret_read(l, group, "token", &token->token);
                token_check(l, group, token, tokens, count++);
                if (token->person.data)
                        token->person = roster_canonical_id(&l->config->roster, token->person);
                person_check(l, group, token->person);
        }
        l->config->api_tokens = tokens;
        l->config->api_token_count = count;
}
