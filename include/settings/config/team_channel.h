/* team_channel.h - detects team channels, which several people read, and finds the people who have no private
 * channel.
 * Owns:    nothing. */
#pragma once

#include "config/config.h"

struct Loader;
/* Reports options that contradict `team`, and detects team channels. Call it after the roster is loaded. */
void load_team_channels(struct Loader *l);
/* Detects team channels without reporting errors. It is for a configuration that is not in use yet, and whose roster
 * has grown since it was loaded. */
void team_channels_detect(Config *config);
/* Writes the warnings and notices about team channels for `closedloopd -t`, one per line. */
void team_warnings_write(const Config *config, WallTime now, Buffer *b);

/* Returns NULL if the channel cannot mention anybody. */
const MentionRules *channel_mention_rules(const Channel *channel);
/* Returns the ID by which the person is mentioned, or an absent text if they cannot be. rules may be NULL. */
Text mention_id(const MentionRules *rules, const Person *person);

/* person may be NULL. */
bool channel_is_listed_by_person(const Channel *channel, const Person *person);
/* Returns whether the person has a team channel and no private channel. person may be NULL. */
bool person_is_team_only(const Config *config, const Person *person);
