"""tiers - which make target runs a system test. Entries are files or FILE:TEST; what is not listed runs in check-full."""

# make check: the main paths, chosen by measured duration. They need only the "check" set of tests/packages.txt.
MAIN = {"test_init", "test_forms", "test_case_choices",
        "test_alerts", "test_routing", "test_lookups", "test_duty", "test_review", "test_daily_summary",
        "test_first_alert:test_a_failed_test_is_corrected_and_the_chat_alert_records_a_call",
        "test_assess:test_figures_agree_with_python_however_a_spreadsheet_saves_the_file",
        "test_inputs:test_records_are_read_like_their_clean_twins",
        "test_api", "test_bodies", "test_chat_buttons", "test_check", "test_confirm", "test_journey", "test_mapping",
        "test_imports", "test_output", "test_times", "test_page", "test_people", "test_reload", "test_reports", "test_upgrade", "test_wins",
        "test_customer_messages", "test_customer_mail", "test_report_links", "test_accounts", "test_new_case", "test_login", "test_roles", "test_work_queue", "test_responses", "test_team", "test_audit:test_withheld_records_are_found_exactly_on_sqlite",
        "test_team_channel:test_one_slack_channel_serves_the_whole_company", "test_team_channel:test_forged_forms_change_nothing",
        "test_improvement_journey", "test_improvements:test_the_effect_is_measured_on_imported_history",
        "test_improvements:test_forms_keep_what_was_typed_and_respect_rights",
        "test_poll:test_each_version_is_produced_once_and_each_response_counts_once",
        "test_survey_webhooks:test_each_scheme_accepts_its_sender_and_nobody_else",
        "test_erasure:test_only_an_unambiguous_match_is_exported_or_erased", "test_isolation", "test_access", "test_case_page", "test_install", "test_interfaces", "test_permissions", "test_exposure", "test_lists", "test_daemon:test_kafka_delivering_everything_twice_changes_nothing"}

# The other tests on PostgreSQL run in make check-full.
MAIN_ON_POSTGRESQL = "test_journey:test_the_loop_closes_when_the_customer_says_so[postgresql]"

# make check-release: these install and build in bare Debian and Ubuntu systems, need statsmodels or the vendors' libraries, or take minutes.
RELEASE = {"test_silent_loss:test_an_audit_waits_while_the_broker_throttles_it",
           "test_read_lanes:test_a_statement_may_take_as_long_as_the_time_limit",
           "test_bare", "test_image", "test_package", "test_postfix", "test_group_faults", "test_vendors",
           "test_improvements:test_intervals_agree_with_statsmodels"}

# make check-release too: these repeat what CI runs, with another seed or database, a larger input or under valgrind.
REPEATS = {"test_customer_messages:test_the_customer_has_the_last_word_and_a_kill_repeats_nothing[postgresql]",
           "test_silent_loss:test_operators_hear_once_of_single_records_and_the_daemon_stays_healthy[postgresql]",
           "test_pending_restart:test_no_link_is_sent_until_the_pages_are_served[postgresql]",
           "test_table_memory:test_the_check_and_the_start_refuse_it_too[1000000]",
           *(f"test_overdue_memory:test_overdue_cases_fit_into_64_mib[{mail}-2000-65]" for mail in ("mail", "outage")),
           "test_check:test_the_program_says_all_that_is_wrong_and_nothing_else",       # test_conf_bad has the same files
           "test_erasure_property:test_no_file_keeps_a_value_of_an_erased_customer[2]",
           "test_poll_crashes:test_polled_responses_reach_cases_scores_and_the_crm_through_kills[2]",
           "test_inputs:test_loading_grows_linearly", "test_inputs:test_files_saved_in_random_other_forms_give_the_same_result",
           "test_assess:test_long_files_are_counted_exactly_in_bounded_memory",
           "test_daemon:test_valgrind_finds_no_leak_over_a_start_a_thousand_records_and_a_stop"}

# make check-full, although their file is in MAIN.
FULL = {"test_imports:test_a_holiday_calendar_that_runs_out_is_reported", "test_imports:test_a_month_of_nightly_exports",
        "test_journey:test_a_rep_empties_her_queue_using_only_next",
        "test_alerts:test_a_long_summary_has_each_heading_once_whole_rows_and_one_count",
        "test_alerts:test_long_comments_and_many_fields_fit_every_receiver", "test_api:test_the_reference_lists_exactly_what_the_api_accepts",
        "test_exposure:test_each_role_sees_what_the_manual_says", "test_output:test_help_stands_behind_every_verb_also_while_the_daemon_is_down",
        "test_access:test_lists_search_export_and_single_cases_agree_for_every_principal",
        "test_lists:test_a_long_export_is_streamed_whole_and_survives_clients_that_leave",
        "test_journey:test_a_customer_writes_while_the_rep_is_away", "test_journey:test_a_teams_week",
        "test_case_page:test_a_random_walk_finds_no_offered_control_that_fails",
        "test_mapping:test_without_a_broker_it_is_said_that_nothing_could_be_read_again",
        "test_customer_messages:test_what_reaches_the_inbox_is_a_bounce_or_a_note"}

# Started first, and given a longer timeout.
SLOW = {"test_bare", "test_image", "test_package", "test_postfix", "test_journey", "test_group_faults", "test_three_machines", "test_accessibility",
        "test_vendors"}


def tier_of(test: str) -> str:
    """test: FILE:TEST, with its [PARAMETERS] if it has any."""
    names = {test, test.partition("[")[0], test.partition(":")[0]}
    is_repeat = "postgresql" in test and test != MAIN_ON_POSTGRESQL
    return "release" if names & (RELEASE | REPEATS) else "main" if names & MAIN and not names & FULL and not is_repeat else "full"
