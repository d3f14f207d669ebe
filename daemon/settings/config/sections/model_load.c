/* model_load.c - loads the text models that conditions can use. */
#include "config/loader.h"
#include "model/model_file.h"
#include "rules/threat.h"

enum {
        MODELS_MAX = 8
};

static bool name_check(Loader *l, const Setting *group, Text name)
{
        const FieldTable *fields = &l->config->fields;
        FieldId field = 0;
        if (!expr_is_field_name(name))
                setting_error(l, group,
                              "a model name must begin with a letter and contain only letters, digits and underscores");
        else if (field_find(fields, name, &field) || field_model_find(fields, name) || text_is(name, THREAT_FIELD))
                setting_error(l, group, "a field or another model has the same name");
        else
                return true;
        return false;
}

static bool field_read(Loader *l, const Setting *group, FieldId *ret)
{
        const Text name = setting_text(group, "field");
        if (field_find(&l->config->fields, name, ret) && l->config->fields.fields[*ret].type == FIELD_TYPE_TEXT)
                return true;
        if (!l->is_incomplete[SECTION_SOURCE])
                setting_error(l, group, "field %s is not a text field in any source", quoted(l, name));
        return false;
}

static bool file_load(Loader *l, const Setting *file, Model *ret)
{
        Text bytes;
        const int r = loader_read(l, l->scratch, file->text, MODEL_FILE_BYTES_MAX, &bytes);
        const char *error =
                r < 0 ? file_error_text(l->scratch, r, MODEL_FILE_BYTES_MAX) : model_decode(bytes, l->arena, ret);
        if (error)
                setting_error(l, file, "cannot use the model file %s: %s", quoted(l, file->text), error);
        return !error;
}

static bool named_model_load(Loader *l, const Setting *group, NamedModel *named)
{
        const Setting *file = setting_get(group, "file");
        if (!named->name.data || !file)
                return false;
        return name_check(l, group, named->name) && field_read(l, group, &named->field) &&
               file_load(l, file, &named->model);
}

void load_models(Loader *l)
{
        const Setting *list = setting_get(l->tree->main, "models");
        FieldTable *fields = &l->config->fields;
        if (!list)
                return;
        NamedModel *models = arena_array(l->arena, NamedModel, MODELS_MAX);
        fields->models = models;
        for (const Setting *group = NULL; (group = setting_item(list, group));) {
                NamedModel named = { .name = setting_text(group, "name") };
                if (fields->model_count == MODELS_MAX)
                        setting_error(l, group, "too many models (limit: %d)", MODELS_MAX);
                else if (named_model_load(l, group, &named))
                        models[fields->model_count++] = named;
                else
                        l->has_unusable_model = true;
        }
}
