//! The checks that every lab goes through. Each becomes a test of each lab, with a name such as
//! `folders::paxos::stage::the_layout_does_not_shift_during_a_scene`.

/// Declares the common tests of one lab. Those marked `slow` or `shipping` run only in the full tier, so a new
/// lab can do without a chapter, pictures, translations and good pacing at first.
///
/// `if` names a function in `has.rs`, and skips the check for a lab that lacks that part. A lab that has all its
/// files gets every check.
macro_rules! common_tests {
    ($id:literal) => {
        tests_from! { has, $id:
            shipping the_lab_has_all_files_and_a_full_description,
        }
        tests_from! { text, $id:
            quick the_lab_accepts_every_setting_and_action_in_its_text,
            quick the_familys_tests_cover_the_lab_and_play_the_same_scenes,
        }
        tests_from! { scenes, $id:
            quick every_scene_matches_its_golden_transcript_and_is_the_same_without_a_trace if transcripts,
            quick the_lab_shows_a_non_routine_message_within_three_seconds if all_files,
            quick the_lab_opens_on_its_subject if subject,
            quick a_lab_does_not_pause_at_the_end_of_its_opening_scene,
            shipping every_scene_reaches_its_key_moment_within_ten_seconds_plus_reading,
            shipping every_scene_starts_before_its_fault_runs_long_enough_and_pauses,
            quick every_challenge_pauses_for_the_reader_and_can_be_won_from_there,
            quick undo_restores_the_previous_frame,
            slow trials_depend_on_nothing_but_their_number,
            quick fault_models_target_only_roles_that_exist,
        }
        tests_from! { watching, $id:
            shipping beats_are_true_readable_and_leave_out_no_news,
            shipping the_subject_is_marked,
        }
        tests_from! { overlaps, $id:
            shipping labels_are_calm_and_cover_nothing_through_a_kill_and_a_split,
        }
        tests_from! { diagram, $id:
            quick every_scenes_diagram_is_true_complete_and_legible,
            slow under_random_faults_the_diagram_is_true_complete_and_legible,
        }
        tests_from! { animation, $id:
            shipping the_openings_animation_shows_its_stills,
        }
        tests_from! { counted, $id:
            shipping every_index_that_a_sentence_cites_is_drawn,
            quick a_card_is_grey_exactly_if_its_node_has_crashed,
        }
        tests_from! { stage, $id:
            quick the_layout_does_not_shift_during_a_scene,
            quick no_text_overlaps_other_text_or_leaves_the_stage,
            slow text_and_cards_keep_their_places_under_faults_with_and_without_vector_clocks,
            quick the_lab_opens_in_full_detail_on_a_laptop_and_a_projector if all_files,
            quick links_join_only_kinds_of_node_that_exchange_messages if all_files,
            quick an_instant_looks_the_same_whether_it_was_played_or_sought,
        }
        tests_from! { rooms, $id:
            quick cards_stay_in_their_rooms_and_links_have_clear_ways_through_a_kill_and_a_split,
        }
        tests_from! { explanations, $id:
            quick every_mark_has_an_explanation_that_fits_beside_it,
        }
        tests_from! { legend, $id:
            quick every_row_and_cell_has_a_sentence if all_files,
            quick every_sentence_is_short_and_its_id_is_in_the_code,
        }
        tests_from! { islands, $id:
            quick the_sides_of_any_partition_move_apart_and_return_after_healing if all_files,
            quick headings_rings_and_parameters_survive_every_suggested_split if all_files,
            quick a_partition_into_single_nodes_stays_on_a_phones_stage if all_files,
        }
        tests_from! { sites, $id:
            slow each_node_is_shown_in_its_site_also_when_one_is_down_or_cut_through if all_files,
        }
        tests_from! { composition, $id:
            shipping the_lab_opens_as_composed_and_every_grid_is_used,
        }
        tests_from! { arrangement, $id:
            slow every_output_of_a_random_example_shows_the_editors_picture if all_files,
        }
        tests_from! { waiting, $id:
            quick every_waiting_message_can_be_picked_and_stays_put if all_files,
        }
        tests_from! { subject, $id:
            quick every_scene_shows_its_subject_at_a_projector if all_files,
            quick every_lesson_shows_its_subject_on_a_small_phone,
            quick the_lab_shows_its_subject_in_small_embeds if all_files,
            quick an_outline_passes_off_no_fragment_as_the_whole,
            quick in_outline_no_text_overlaps_other_text,
            quick no_heading_is_clipped_in_outline_or_over_few_nodes,
        }
        tests_from! { phone, $id:
            quick a_phone_shows_the_same_lab_also_after_a_crash_or_a_split if all_files,
        }
        tests_from! { stage_clocks, $id:
            quick vector_clocks_are_shown_and_keep_their_size if all_files,
            quick two_clocks_are_compared_rightly_and_the_deciding_entries_show_why,
        }
        tests_from! { live, $id:
            quick the_lab_has_a_status_a_main_button_and_splits_in_every_scene if all_files,
            quick the_main_buttons_request_is_followed_to_an_outcome_that_stays if own_work,
            quick with_stalled_disks_the_status_denies_requests_only_if_there_are_none if own_status,
            slow during_playback_the_status_is_that_of_the_frame,
            slow under_a_fault_the_request_is_said_to_finish_only_if_it_does,
            slow with_a_minutes_delay_the_status_does_not_say_that_all_is_well,
            slow left_alone_the_lab_stays_busy_or_says_why_it_does_not,
            slow why_blames_the_fault_that_changed_the_status_and_no_harmless_action,
        }
        tests_from! { status, $id:
            shipping under_random_faults_the_status_is_short_and_names_only_faults_that_matter,
            slow the_status_falls_back_to_recovering_only_if_something_is_wrong,
            slow after_a_repair_the_status_stays_green_once_it_is,
            slow a_slow_system_that_serves_requests_is_not_called_blocked_or_recovering,
            quick a_one_way_cut_is_told_the_right_way_round,
            quick after_a_crash_the_margin_counts_further_crashes,
            quick dead_users_do_not_hide_dead_servers,
        }
        tests_from! { status_line, $id:
            shipping beside_a_failed_request_a_green_status_looks_ahead,
            shipping the_status_names_no_hidden_node,
        }
        tests_from! { start, $id:
            quick the_texts_are_short if start,
            quick the_lab_opens_healthy if start,
            quick each_invitation_plays_within_seconds_to_the_picture_in_its_golden_file if start,
            quick each_invitation_ends_in_the_same_state_whenever_it_is_taken if start,
            quick a_run_with_other_settings_only_leads_to_the_tour_and_back if start,
        }
        tests_from! { demonstrations, $id:
            shipping the_five_demonstrations_go_as_written,
        }
        tests_from! { algorithm, $id:
            quick every_line_is_reached_by_some_run if pseudocode,
            quick every_rule_has_its_line if pseudocode,
            quick handlers_report_only_known_lines_with_their_values_and_leave_the_run_unchanged if pseudocode,
            quick every_variant_is_about_a_screen_long_and_together_they_show_every_line if pseudocode,
            quick conditions_and_variants_name_real_settings if pseudocode,
            slow choosing_any_line_leads_to_a_moment_that_marks_it if pseudocode,
        }
        tests_from! { given, $id:
            quick any_given_state_can_be_shown_played_and_asked_about,
            quick a_state_from_a_real_run_draws_no_objection_and_stays_safe,
            quick no_run_gives_an_answer_that_a_rule_has_excluded,
        }
        tests_from! { blank, $id:
            quick a_blank_example_does_nothing_unasked if all_files,
            quick a_blank_example_has_none_of_our_story if all_files,
            quick a_blank_example_survives_the_crashes_that_the_lab_does if all_files,
        }
        tests_from! { starting_values, $id:
            quick starting_values_are_shown_read_back_and_accepted_by_the_checkers if all_files,
        }
        tests_from! { fit, $id:
            quick an_authors_own_words_are_shown_whole if all_files,
        }
        tests_from! { names, $id:
            quick a_renamed_node_has_that_one_name_everywhere if all_files,
            quick a_given_name_is_accepted_wherever_a_short_one_is if all_files,
        }
        tests_from! { figures, $id:
            quick every_attribute_of_a_figure_works,
        }
        tests_from! { disks, $id:
            quick a_lab_that_tolerates_pauses_is_safe_when_disks_stall,
            quick the_lab_keeps_running_and_can_be_drawn_whichever_disks_fail,
        }
        tests_from! { rules, $id:
            quick the_search_finds_no_violation_with_all_rules_on,
            quick every_rule_has_a_recorded_run_that_violates_a_property_without_it,
            slow every_counterexample_starts_before_its_actions_and_stops_at_the_violation,
            shipping the_lab_has_counterexamples_and_a_safe_variant,
        }
        tests_from! { settings, $id:
            slow sampled_settings_cause_no_violation_that_the_lab_does_not_announce,
        }
        tests_from! { sequences, $id:
            quick random_sequences_of_user_actions_can_be_undone_and_shared,
        }
        tests_from! { challenges, $id:
            quick the_lab_has_challenges_sorted_by_par if challenges,
            quick every_listed_par_is_the_length_of_the_solution,
            quick each_solution_reaches_the_goal_and_needs_all_its_actions,
        }
        tests_from! { winners, $id:
            quick every_challenge_has_limits_that_fit_its_run,
            shipping only_the_recorded_actions_win_a_challenge,
            shipping only_the_recorded_actions_win_a_task,
        }
        tests_from! { lessons, $id:
            quick every_lesson_matches_its_golden_transcript,
            quick every_lesson_is_in_the_table_of_contents,
            quick every_lesson_passes_the_lesson_checker,
            quick every_lesson_asks_for_a_prediction_and_then_hands_over_the_controls,
            quick in_a_task_the_lesson_and_the_status_use_the_same_names,
            slow every_handout_has_all_steps_questions_and_answers_of_its_lesson,
            shipping lessons_show_text_before_playing_and_new_text_at_least_every_5_seconds,
            quick every_lesson_has_its_terms_and_a_summary_in_every_language,
            shipping translated_lessons_have_the_same_steps_and_states_as_the_english_ones,
        }
        tests_from! { languages, $id:
            shipping every_scene_runs_the_same_in_every_language_with_no_common_english_words,
        }
        tests_from! { vocabulary, $id:
            quick the_lab_uses_the_standard_terms_of_its_topic,
            shipping the_labs_terms_and_papers_are_listed,
        }
        tests_from! { chapters, $id:
            shipping the_chapter_has_the_agreed_length_and_sections,
            shipping the_lab_answers_common_questions_with_figures_that_work,
            shipping every_link_within_netsplit_leads_to_a_chapter_or_a_page,
            shipping the_chapter_links_to_its_papers_including_those_of_the_pseudocode,
            shipping three_questions_are_answered_by_their_runs,
        }
        tests_from! { pictures, $id:
            shipping the_stills_of_the_chapter_are_up_to_date if chapter,
            shipping the_embed_placeholders_are_up_to_date,
            shipping the_page_placeholders_are_up_to_date,
        }
    };
}

macro_rules! tests_from {
    ($module:ident, $id:literal: $($tier:ident $check:ident $(if $part:ident)?,)+) => {
        mod $module {
            $(in_tier! { $tier
                #[test]
                fn $check() {
                    let lab = netsplit_test_support::runs::lab($id);
                    $(if !crate::has::applies(lab, crate::has::$part) {
                        return;
                    })?
                    crate::$module::$check(lab);
                }
            })+
        }
    };
}

macro_rules! in_tier {
    (quick $test:item) => {
        $test
    };
    (slow $test:item) => {
        #[ignore = "slow: `cargo xtask test --full` runs it"]
        $test
    };
    (shipping $test:item) => {
        #[ignore = "only needed to ship a lab: `cargo xtask test --full` runs it"]
        $test
    };
}
