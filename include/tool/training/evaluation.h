/* evaluation.h - computes precision, recall and the number of additional cases from a training's cross-validation. */
#pragma once

#include "base/json.h"
#include "training/trainer.h"

/* Writes the evaluation as members of an open JSON object. */
void evaluation_write(const Examples *examples, const Training *training, JsonWriter *w);
