//! Diesel's definitions of the tables that the files in `migrations/` create.

diesel::table! {
    communities (id) {
        id -> Text,
        version -> BigInt,
        name -> Text,
        address -> Text,
        rules -> Text,
        time_zone -> Text,
        created_at -> BigInt,
        group_formed_on -> Nullable<Text>,
        rehearsal_of -> Nullable<Text>,
        wipe_at -> Nullable<BigInt>,
        office_id -> Nullable<Text>,
        unsupported_place -> Nullable<Text>,
        place_revision -> BigInt,
    }
}

diesel::table! {
    offices (id) {
        id -> Text,
        version -> BigInt,
        kind -> Text,
        name -> Text,
        district_id -> Nullable<Text>,
        created_at -> BigInt,
        address -> Text,
    }
}

diesel::table! {
    office_staff (office_id, account_id) {
        office_id -> Text,
        account_id -> Text,
        granted_at -> BigInt,
    }
}

diesel::table! {
    accounts (id) {
        id -> Text,
        version -> BigInt,
        login -> Text,
        name -> Text,
        password -> Text,
        phone -> Nullable<Text>,
        operator -> Bool,
        created_at -> BigInt,
    }
}

diesel::table! {
    memberships (community_id, account_id, role) {
        community_id -> Text,
        account_id -> Text,
        role -> Text,
        version -> BigInt,
        buildings -> Text,
        property_staff -> Bool,
        granted_by -> Nullable<Text>,
        granted_at -> BigInt,
    }
}

diesel::table! {
    invitations (id) {
        id -> Text,
        digest -> Text,
        community_id -> Nullable<Text>,
        role -> Text,
        account_id -> Nullable<Text>,
        buildings -> Text,
        property_staff -> Bool,
        invited_by -> Nullable<Text>,
        created_at -> BigInt,
        expires_at -> BigInt,
        ended -> Nullable<Text>,
        name -> Nullable<Text>,
        office_id -> Nullable<Text>,
        poll_id -> Nullable<Text>,
    }
}

diesel::table! {
    sign_in_attempts (login_digest) {
        login_digest -> Text,
        failures -> BigInt,
        last_at -> BigInt,
        locked_until -> BigInt,
    }
}

diesel::table! {
    polls (id) {
        id -> Text,
        community_id -> Text,
        version -> BigInt,
        title -> Text,
        text -> Text,
        items -> Text,
        candidates -> Nullable<Text>,
        rules -> Text,
        course -> Text,
        state -> Text,
        public_since -> Nullable<BigInt>,
        roll_version_id -> Nullable<Text>,
        masked_digest -> Nullable<Text>,
        next_step -> BigInt,
        created_at -> BigInt,
        meaning -> Text,
    }
}

// A second definition of `polls`, because diesel allows only 16 columns in each.
diesel::table! {
    #[sql_name = "polls"]
    poll_counters (id) {
        id -> Text,
        state -> Text,
        next_objection -> BigInt,
    }
}

diesel::table! {
    poll_agendas (poll_id) {
        poll_id -> Text,
        extent -> Text,
        annexes -> Text,
    }
}

diesel::table! {
    named_lists (id) {
        id -> Text,
        community_id -> Text,
        version -> BigInt,
        purpose -> Text,
        state -> Text,
        content -> Text,
        roll_id -> Nullable<Text>,
        opens_at -> Nullable<BigInt>,
        closes_at -> Nullable<BigInt>,
        created_by -> Nullable<Text>,
        created_at -> BigInt,
        published_at -> Nullable<BigInt>,
        ended_at -> Nullable<BigInt>,
        figures -> Nullable<Text>,
        cancel_reason -> Nullable<Text>,
        entry_ends_at -> Nullable<BigInt>,
    }
}

diesel::table! {
    petitions (id) {
        id -> Text,
        community_id -> Text,
        kind -> Text,
        place -> Text,
        rules -> Text,
        initiator -> Nullable<Text>,
        directory -> Nullable<Text>,
        handed_in_at -> Nullable<BigInt>,
        unknown_names -> BigInt,
        unknown_names_since -> BigInt,
        passes_from -> BigInt,
        cookie_revoked -> Bool,
    }
}

diesel::table! {
    petition_phones (id) {
        id -> Text,
        petition_id -> Text,
        sealed -> Text,
    }
}

diesel::table! {
    petition_tallies (id) {
        id -> Text,
        sealed -> Text,
    }
}

diesel::table! {
    petition_readings (petition_id, account_id) {
        petition_id -> Text,
        account_id -> Text,
        read_at -> BigInt,
    }
}

diesel::table! {
    list_lines (id) {
        id -> Text,
        list_id -> Text,
        number -> BigInt,
        voter -> Text,
        content -> Text,
        evidence -> Text,
        entered_by -> Nullable<Text>,
        signed_at -> BigInt,
        recorded_at -> BigInt,
    }
}

diesel::table! {
    list_comments (id) {
        id -> Text,
        list_id -> Text,
        community_id -> Text,
        number -> BigInt,
        paragraph -> Nullable<BigInt>,
        created_at -> BigInt,
        answer -> Nullable<Text>,
    }
}

diesel::table! {
    list_shares (id) {
        id -> Text,
        summary -> Text,
        payers -> Nullable<Text>,
    }
}

diesel::table! {
    list_ends (id) {
        id -> Text,
        opening -> Text,
        hashes -> Text,
        note -> Text,
        entry_id -> Nullable<Text>,
    }
}

diesel::table! {
    list_restores (list_id, next_number) {
        list_id -> Text,
        next_number -> BigInt,
        kept -> BigInt,
    }
}

diesel::table! {
    list_tables (id) {
        id -> Text,
        sealed -> Text,
    }
}

diesel::table! {
    mandates (id) {
        id -> Text,
        poll_id -> Text,
        number -> BigInt,
        kind -> Text,
        agent -> Nullable<Text>,
        terms -> Text,
        recorded_by -> Text,
        recorded_at -> BigInt,
        used_at -> Nullable<BigInt>,
        withdrawn_at -> Nullable<BigInt>,
    }
}

diesel::table! {
    envelope_entries (paper_id, account_id) {
        paper_id -> Text,
        account_id -> Text,
        poll_id -> Text,
        name -> Text,
        envelope -> Text,
        received_at -> BigInt,
        box_name -> Nullable<Text>,
    }
}

diesel::table! {
    box_scans (paper_id) {
        paper_id -> Text,
        poll_id -> Text,
        box_name -> Text,
        was_recorded -> Bool,
        scanned_at -> BigInt,
    }
}

diesel::table! {
    envelope_notes (poll_id, log_idx) {
        poll_id -> Text,
        log_idx -> BigInt,
        document -> Text,
    }
}

diesel::table! {
    meetings (id) {
        id -> Text,
        community_id -> Text,
        term_id -> Text,
        version -> BigInt,
        state -> Text,
        day -> Text,
        plan -> Text,
        minutes -> Nullable<Text>,
        called_on -> Nullable<Text>,
        agenda_entry -> Nullable<Text>,
        notice_entry -> Nullable<Text>,
        created_at -> BigInt,
    }
}

diesel::table! {
    duty_ticks (community_id, party, duty, subject) {
        community_id -> Text,
        party -> Text,
        duty -> Text,
        subject -> Text,
        ticked_by -> Text,
        ticked_at -> BigInt,
    }
}

diesel::table! {
    memos (id) {
        id -> Text,
        poll_id -> Text,
        kind -> Text,
        place -> BigInt,
        content -> Text,
        recorded_by -> Text,
        recorded_at -> BigInt,
    }
}

diesel::table! {
    terms (id) {
        id -> Text,
        community_id -> Text,
        number -> BigInt,
        version -> BigInt,
        content -> Text,
        created_at -> BigInt,
    }
}

diesel::table! {
    term_polls (poll_id) {
        poll_id -> Text,
    }
}

diesel::table! {
    tie_lots (poll_id) {
        poll_id -> Text,
        announcement -> Text,
        seed_from -> BigInt,
        announced_at -> BigInt,
        announced_index -> BigInt,
        seed -> Nullable<Text>,
        seeded_at -> Nullable<BigInt>,
        seeded_index -> Nullable<BigInt>,
    }
}

diesel::table! {
    poll_contacts (poll_id) {
        poll_id -> Text,
        name -> Text,
        phone -> Text,
        place -> Text,
        hours -> Nullable<Text>,
        boxes -> Text,
    }
}

diesel::table! {
    poll_steps (poll_id, seq) {
        poll_id -> Text,
        seq -> BigInt,
        at -> BigInt,
        account_id -> Nullable<Text>,
        action -> Text,
        state -> Text,
        round -> BigInt,
        reason -> Nullable<Text>,
        override_reason -> Nullable<Text>,
    }
}

diesel::table! {
    published_rolls (poll_id) {
        poll_id -> Text,
        masked -> Text,
        published_at -> BigInt,
        shown_until -> Nullable<BigInt>,
    }
}

diesel::table! {
    announced_packages (poll_id) {
        poll_id -> Text,
        digest -> Text,
        package -> Text,
    }
}

diesel::table! {
    account_events (id) {
        id -> Text,
        account_id -> Text,
        kind -> Text,
        at -> BigInt,
        community_id -> Nullable<Text>,
        by_id -> Nullable<Text>,
        as_of -> BigInt,
        subject -> Nullable<Text>,
        name -> Nullable<Text>,
    }
}

diesel::table! {
    team_members (poll_id, place) {
        poll_id -> Text,
        place -> BigInt,
        name -> Text,
        side -> Text,
        account_id -> Nullable<Text>,
        invitation_id -> Nullable<Text>,
        is_trustee -> Bool,
    }
}

diesel::table! {
    poll_staff (poll_id, account_id, role) {
        poll_id -> Text,
        account_id -> Text,
        role -> Text,
        named_by -> Text,
        named_at -> BigInt,
    }
}

diesel::table! {
    poll_origins (poll_id) {
        poll_id -> Text,
        convener -> Text,
        previous_poll_id -> Nullable<Text>,
        relayed_by -> Nullable<Text>,
        petition_id -> Nullable<Text>,
        follows -> Nullable<Text>,
        purpose -> Nullable<Text>,
    }
}

diesel::table! {
    community_rules (community_id) {
        community_id -> Text,
        changes -> Text,
    }
}

diesel::table! {
    poll_offices (poll_id, role) {
        poll_id -> Text,
        role -> Text,
    }
}

diesel::table! {
    erasures (subject) {
        subject -> Text,
        community_id -> Text,
        kind -> Text,
        due_at -> BigInt,
        done_at -> Nullable<BigInt>,
    }
}

diesel::table! {
    erasure_holds (id) {
        id -> Text,
        reason -> Text,
        placed_at -> BigInt,
        by_supervisor -> Bool,
    }
}

diesel::table! {
    issues (id) {
        id -> Text,
        community_id -> Text,
        list_id -> Nullable<Text>,
        number -> BigInt,
        version -> BigInt,
        at -> BigInt,
        masked_name -> Text,
        person -> Text,
        text -> Text,
        secret_digest -> Text,
        state -> Text,
        party -> Nullable<Text>,
        due -> Text,
        summary -> Nullable<Text>,
        handling -> Text,
        erase_at -> Nullable<BigInt>,
    }
}

diesel::table! {
    company_staff (community_id, account_id) {
        community_id -> Text,
        account_id -> Text,
        granted_at -> BigInt,
    }
}

diesel::table! {
    objections (id) {
        id -> Text,
        poll_id -> Text,
        number -> BigInt,
        version -> BigInt,
        about -> Text,
        state -> Text,
        at -> BigInt,
        masked_name -> Text,
        person -> Text,
        text -> Text,
        answered_at -> Nullable<BigInt>,
        decision -> Nullable<Text>,
        summary -> Nullable<Text>,
        answer -> Nullable<Text>,
        disputed_people -> Nullable<BigInt>,
        disputed_area -> Nullable<BigInt>,
    }
}

// Further columns of `objections`, because diesel allows only 16 in one definition.
diesel::table! {
    #[sql_name = "objections"]
    objection_findings (id) {
        id -> Text,
        poll_id -> Text,
        number -> BigInt,
        answered_at -> Nullable<BigInt>,
        decision -> Nullable<Text>,
        named_voters -> Text,
        miscount -> Bool,
    }
}

diesel::table! {
    raisers (statement_id) {
        statement_id -> Text,
        community_id -> Text,
        kind -> Text,
        digest -> Text,
    }
}

diesel::table! {
    sessions (id) {
        id -> Text,
        account_id -> Text,
        created_at -> BigInt,
        expires_at -> BigInt,
        ended -> Nullable<Text>,
        credential_id -> Nullable<Text>,
    }
}

diesel::table! {
    second_factor (id) {
        id -> Text,
        turned_on_at -> BigInt,
    }
}

diesel::table! {
    staff_codes (id) {
        id -> Text,
        recipient_digest -> Text,
        digest -> Text,
        attempts -> BigInt,
        expires_at -> BigInt,
    }
}

diesel::table! {
    authenticators (id) {
        id -> Text,
        sealed -> Text,
    }
}

diesel::table! {
    known_browsers (id) {
        id -> Text,
        account_id -> Text,
        expires_at -> BigInt,
    }
}

diesel::table! {
    program_tokens (id) {
        id -> Text,
        account_id -> Text,
        digest -> Text,
        name -> Text,
        created_at -> BigInt,
        used_at -> Nullable<BigInt>,
        revoked_at -> Nullable<BigInt>,
        scope -> Text,
        expires_at -> Nullable<BigInt>,
    }
}

diesel::table! {
    sign_ins (id) {
        id -> Text,
        account_id -> Nullable<Text>,
        at -> BigInt,
        event -> Text,
        from_browser -> Bool,
        origin -> Text,
        session_id -> Nullable<Text>,
    }
}

diesel::table! {
    refresh_tokens (digest) {
        digest -> Text,
        session_id -> Text,
        expires_at -> BigInt,
        used_at -> Nullable<BigInt>,
    }
}

diesel::table! {
    answers (scope, key) {
        scope -> Text,
        key -> Text,
        request_digest -> Text,
        answer -> Text,
        created_at -> BigInt,
    }
}

diesel::table! {
    chains (id) {
        id -> Text,
        next_seq -> BigInt,
        head -> Text,
        checked_count -> BigInt,
        checked_head -> Text,
    }
}

diesel::table! {
    audit_entries (chain, seq) {
        chain -> Text,
        seq -> BigInt,
        at -> BigInt,
        account_id -> Nullable<Text>,
        action -> Text,
        object -> Text,
        details -> Text,
        previous -> Text,
        digest -> Text,
    }
}

diesel::table! {
    moves (id) {
        id -> Text,
        state -> Text,
    }
}

diesel::table! {
    holiday_years (year) {
        year -> BigInt,
        days -> Text,
    }
}

diesel::table! {
    known_keys (id) {
        id -> Text,
        fingerprint -> Nullable<Text>,
    }
}

diesel::table! {
    alerts (channel, subject) {
        channel -> Text,
        subject -> Text,
        due_at -> BigInt,
        failure -> Nullable<Text>,
    }
}

diesel::table! {
    board_marks (community_id, next_number) {
        community_id -> Text,
        next_number -> BigInt,
        is_restore -> Bool,
        at -> Nullable<BigInt>,
    }
}

diesel::table! {
    number_floors (community_id) {
        community_id -> Text,
        last_issue -> BigInt,
        last_entry -> BigInt,
    }
}

diesel::table! {
    restorations (id) {
        id -> Text,
        at -> BigInt,
        source_digest -> Text,
        cleared_at -> Nullable<BigInt>,
        kept_until -> Nullable<BigInt>,
    }
}

diesel::table! {
    database_identity (id) {
        id -> BigInt,
        cluster -> Text,
        tables -> Text,
        timeline -> Text,
    }
}

diesel::table! {
    held_receipts (poll_id, digest) {
        poll_id -> Text,
        digest -> Text,
        receipt -> Text,
    }
}

diesel::table! {
    lost_receipts (poll_id, digest) {
        poll_id -> Text,
        digest -> Text,
        idx -> BigInt,
        receipt -> Text,
    }
}

diesel::table! {
    restored_logs (restoration_id, poll_id) {
        restoration_id -> Text,
        poll_id -> Text,
        kept -> BigInt,
        kept_until -> Nullable<BigInt>,
        confirmed_at -> Nullable<BigInt>,
        lost_size -> Nullable<BigInt>,
        lost_root -> Nullable<Text>,
        lost_idx -> Nullable<BigInt>,
        signed_size -> BigInt,
        shown_size -> BigInt,
        shown_root -> Nullable<Text>,
    }
}

diesel::table! {
    public_url (id) {
        id -> BigInt,
        url -> Text,
    }
}

diesel::table! {
    clock (id) {
        id -> BigInt,
        seen_at -> BigInt,
        doubted_from -> Nullable<BigInt>,
    }
}

diesel::table! {
    rolls (id) {
        id -> Text,
        community_id -> Text,
        number -> BigInt,
        origin -> Text,
        reason -> Nullable<Text>,
        parking_as_area -> Bool,
        totals -> Text,
        salt -> Text,
        digest -> Nullable<Text>,
        masked_digest -> Nullable<Text>,
        checksum -> Nullable<Text>,
        made_by -> Text,
        made_at -> BigInt,
        complete -> Bool,
        buildings -> Nullable<Text>,
    }
}

// Further definitions of `rolls`, because diesel allows only 16 columns in each.
diesel::table! {
    #[sql_name = "rolls"]
    roll_indexing (id) {
        id -> Text,
        community_id -> Text,
        complete -> Bool,
        is_indexed -> Bool,
        unindexed_after -> Text,
    }
}

diesel::table! {
    #[sql_name = "rolls"]
    roll_syncs (id) {
        id -> Text,
        community_id -> Text,
        number -> BigInt,
        is_synced -> Bool,
    }
}

diesel::table! {
    roll_lookups (unit_id, digest) {
        unit_id -> Text,
        digest -> Text,
    }
}

diesel::table! {
    roll_units (id) {
        id -> Text,
        community_id -> Text,
        place -> Text,
        building -> Text,
        stair -> Text,
        room -> Text,
        since -> BigInt,
        until -> Nullable<BigInt>,
        content -> Text,
    }
}

diesel::table! {
    roll_contacts (id) {
        id -> Text,
        community_id -> Text,
        holder -> Text,
        phones -> Text,
        changed_at -> BigInt,
        number_version -> BigInt,
        number_changed_at -> Nullable<BigInt>,
        number_history -> Nullable<Text>,
    }
}

diesel::table! {
    roll_imports (id) {
        id -> Text,
        version -> BigInt,
        community_id -> Text,
        state -> Text,
        file_digest -> Text,
        mapping -> Text,
        cells -> Nullable<Text>,
        decisions -> Nullable<Text>,
        roll_id -> Nullable<Text>,
        begun_by -> Text,
        begun_at -> BigInt,
        ended_at -> Nullable<BigInt>,
        base_id -> Nullable<Text>,
    }
}

diesel::table! {
    messages (id) {
        id -> Text,
        community_id -> Text,
        kind -> Text,
        urgent -> Bool,
        recipient -> Nullable<Text>,
        phone -> Nullable<Text>,
        parameters -> Nullable<Text>,
        state -> Text,
        failures -> BigInt,
        at -> BigInt,
        because -> Nullable<Text>,
        attempt -> Nullable<Text>,
        expires_at -> BigInt,
        created_at -> BigInt,
        unsure_since -> Nullable<BigInt>,
        unlisted -> Bool,
    }
}

// A second definition of `messages`. Diesel allows only 16 columns per table, unless a feature that
// slows compilation is enabled.
diesel::table! {
    #[sql_name = "messages"]
    message_payers (id) {
        id -> Text,
        urgent -> Bool,
        state -> Text,
        at -> BigInt,
        expires_at -> BigInt,
        share -> Text,
        payer_id -> Text,
    }
}

diesel::table! {
    sms_holds (template) {
        template -> Text,
        topic -> Nullable<Text>,
        reason -> Text,
        code -> Text,
        since -> BigInt,
        retry_at -> BigInt,
    }
}

diesel::table! {
    sms_results (id) {
        id -> Text,
        leg -> Text,
        at -> BigInt,
        outcome -> Text,
        code -> Text,
        phone_tag -> Text,
        concerns_number -> Bool,
        is_public -> Bool,
    }
}

diesel::table! {
    sms_signatures (signature) {
        signature -> Text,
        faults -> Text,
        due_at -> BigInt,
    }
}

diesel::table! {
    sms_reports (id) {
        id -> Text,
        community_id -> Text,
        phone -> Nullable<Text>,
        reference -> Text,
        sent_at -> BigInt,
        due_at -> BigInt,
    }
}

diesel::table! {
    roll_mappings (community_id) {
        community_id -> Text,
        mapping -> Text,
    }
}

diesel::table! {
    official_totals (community_id) {
        community_id -> Text,
        units -> BigInt,
        area -> BigInt,
        parking_as_area -> Bool,
        source -> Text,
        matched_in -> Nullable<BigInt>,
    }
}

diesel::table! {
    roll_words (id) {
        id -> Text,
        community_id -> Text,
        import_id -> Text,
        field -> Text,
        word -> Text,
        meaning -> Text,
    }
}

diesel::table! {
    roll_namesakes (community_id, holder) {
        community_id -> Text,
        holder -> Text,
        answer_id -> Text,
    }
}

diesel::table! {
    late_owners (id) {
        id -> Text,
        poll_id -> Text,
        building -> Text,
        stair -> Text,
        room -> Text,
        roll_number -> BigInt,
        claim_id -> Nullable<Text>,
        content -> Nullable<Text>,
        state -> Text,
        confirmed_by -> Text,
        confirmed_at -> BigInt,
        reviewed_by -> Nullable<Text>,
        reviewed_at -> Nullable<BigInt>,
    }
}

diesel::table! {
    roll_overlaps (id) {
        id -> Text,
        community_id -> Text,
        pair -> Text,
        reason -> Text,
        decided_by -> Text,
        decided_at -> BigInt,
    }
}

diesel::table! {
    codes (id) {
        id -> Text,
        community_id -> Text,
        purpose -> Text,
        subject_digest -> Text,
        digest -> Text,
        again_digest -> Nullable<Text>,
        attempts -> BigInt,
        sent_at -> BigInt,
        expires_at -> BigInt,
        used_at -> Nullable<BigInt>,
        entered_key -> Nullable<Text>,
    }
}

diesel::table! {
    code_limits (key) {
        key -> Text,
        began_at -> BigInt,
        sent -> BigInt,
        last_at -> BigInt,
        turns -> Nullable<Text>,
    }
}

diesel::table! {
    trustee_boards (poll_id) {
        poll_id -> Text,
        threshold -> Nullable<BigInt>,
        messages -> BigInt,
        named_by -> Text,
        named_at -> BigInt,
        list -> Nullable<Text>,
    }
}

diesel::table! {
    trustee_seats (poll_id, place) {
        poll_id -> Text,
        place -> BigInt,
        name -> Text,
        member -> Nullable<BigInt>,
        link_digest -> Text,
    }
}

diesel::table! {
    trustee_messages (poll_id, place, step) {
        poll_id -> Text,
        place -> BigInt,
        step -> BigInt,
        message -> Text,
        at -> BigInt,
    }
}

diesel::table! {
    voter_lists (poll_id) {
        poll_id -> Text,
        roll_version_id -> Text,
        made_by -> Text,
        because -> Nullable<Text>,
        frozen_by -> Text,
        frozen_at -> BigInt,
        people -> BigInt,
        area -> BigInt,
        complete -> Bool,
        changed_phones -> BigInt,
    }
}

diesel::table! {
    poll_voters (id) {
        id -> Text,
        poll_id -> Text,
        number -> BigInt,
        area -> BigInt,
        building -> Text,
        stair -> Text,
        room -> Text,
        masked_name -> Text,
        holders -> Text,
        point -> Nullable<Text>,
        credential -> Nullable<Text>,
        phone -> Nullable<Text>,
        other_units -> Text,
    }
}

diesel::table! {
    slips (id) {
        id -> Text,
        poll_id -> Text,
        number -> BigInt,
        digest -> Text,
        serial -> Text,
        issued_by -> Text,
        issued_at -> BigInt,
        void_by -> Nullable<Text>,
        void_at -> Nullable<BigInt>,
        because -> Nullable<Text>,
        sent -> Nullable<Text>,
        message -> Nullable<Text>,
    }
}

diesel::table! {
    slip_origins (poll_id, origin) {
        poll_id -> Text,
        origin -> Text,
    }
}

diesel::table! {
    slip_printers (poll_id, account_id) {
        poll_id -> Text,
        account_id -> Text,
    }
}

diesel::table! {
    releases (id) {
        id -> Text,
        slip_id -> Text,
        expires_at -> BigInt,
    }
}

diesel::table! {
    slip_deliveries (id) {
        id -> Text,
        poll_id -> Text,
        number -> BigInt,
        slip_id -> Text,
        how -> Text,
        handed_by -> Text,
        handed_at -> BigInt,
        recorded_by -> Text,
        recorded_at -> BigInt,
    }
}

diesel::table! {
    slip_deliveries_taken_back (delivery_id) {
        delivery_id -> Text,
        poll_id -> Text,
        because -> Text,
        recorded_by -> Text,
        recorded_at -> BigInt,
    }
}

diesel::table! {
    door_visits (id) {
        id -> Text,
        poll_id -> Text,
        number -> BigInt,
        place -> BigInt,
        outcome -> Text,
        slip_id -> Nullable<Text>,
        delivery_id -> Nullable<Text>,
        recipient -> Nullable<Text>,
        has_photo -> Bool,
        come_back_at -> Nullable<BigInt>,
        visited_by -> Text,
        visited_at -> BigInt,
        recorded_at -> BigInt,
        withdrawn_at -> Nullable<BigInt>,
    }
}

diesel::table! {
    door_photos (id) {
        id -> Text,
        poll_id -> Text,
        sealed -> Text,
    }
}

diesel::table! {
    box_ticks (poll_id, number) {
        poll_id -> Text,
        number -> BigInt,
        entered_at -> BigInt,
    }
}

diesel::table! {
    photo_rules (poll_id) {
        poll_id -> Text,
        demand -> Text,
    }
}

diesel::table! {
    voter_reminders (poll_id, number) {
        poll_id -> Text,
        number -> BigInt,
        due_at -> BigInt,
        done -> Bool,
        asked_online -> Bool,
    }
}

diesel::table! {
    voter_requests (id) {
        id -> Text,
        poll_id -> Text,
        number -> BigInt,
        wants -> Text,
        with_slip -> Bool,
        ends_with_vote -> Bool,
        asked_at -> BigInt,
        ended_at -> Nullable<BigInt>,
        callbacks -> Nullable<Text>,
        is_remote -> Bool,
    }
}

diesel::table! {
    stair_reminders (poll_id, building, stair, sent_at) {
        poll_id -> Text,
        building -> Text,
        stair -> Text,
        sent_at -> BigInt,
    }
}

diesel::table! {
    openings (poll_id) {
        poll_id -> Text,
        opening -> Text,
        election -> Text,
        trustees -> Text,
        people -> Text,
        area -> Text,
        phi -> Text,
        prepared_by -> Text,
        prepared_at -> BigInt,
    }
}

diesel::table! {
    poll_timers (poll_id, action) {
        poll_id -> Text,
        action -> Text,
        due_at -> BigInt,
        try_at -> BigInt,
        refused -> Nullable<Text>,
        done_at -> Nullable<BigInt>,
    }
}

diesel::table! {
    logs (poll_id) {
        poll_id -> Text,
        origin -> Text,
        phi -> Text,
        conflict -> Text,
        revote -> Text,
        electronic -> Bool,
        ends_at -> BigInt,
        extend_until -> Nullable<BigInt>,
        extended_to -> Nullable<BigInt>,
        size -> BigInt,
        parts -> Text,
        last_at -> BigInt,
        closed_at -> Nullable<BigInt>,
        sheet_at -> Nullable<BigInt>,
        state -> Nullable<Text>,
        appended -> BigInt,
    }
}

diesel::table! {
    older_records (poll_id) {
        poll_id -> Text,
    }
}

diesel::table! {
    exact_facts (poll_id, idx) {
        poll_id -> Text,
        idx -> BigInt,
        document -> Text,
    }
}

diesel::table! {
    turnouts (poll_id) {
        poll_id -> Text,
        people -> BigInt,
        area -> BigInt,
        has_reached_quorum -> Bool,
    }
}

diesel::table! {
    log_leaves (poll_id, idx) {
        poll_id -> Text,
        idx -> BigInt,
        leaf -> Text,
        hash -> Text,
    }
}

diesel::table! {
    log_tiles (poll_id, number) {
        poll_id -> Text,
        number -> BigInt,
        hash -> Text,
    }
}

diesel::table! {
    ballots (poll_id, idx) {
        poll_id -> Text,
        idx -> BigInt,
        credential -> Text,
        digest -> Text,
        ballot -> Text,
        channel -> Text,
        level -> Text,
        serial_digest -> Text,
        attested_by -> Text,
        void_idx -> Nullable<BigInt>,
        told -> Bool,
    }
}

diesel::table! {
    participation (poll_id, credential) {
        poll_id -> Text,
        credential -> Text,
        ballots -> BigInt,
        ballot_idx -> Nullable<BigInt>,
        paper_idx -> Nullable<BigInt>,
    }
}

diesel::table! {
    poll_keys (id) {
        id -> Text,
        poll_id -> Text,
        purpose -> Text,
        seed -> Text,
    }
}

diesel::table! {
    files (id) {
        id -> Text,
        community_id -> Text,
        owner_kind -> Text,
        owner_id -> Text,
        place -> BigInt,
        media -> Text,
        bytes -> BigInt,
        digest -> Text,
        created_at -> BigInt,
        expires_at -> Nullable<BigInt>,
    }
}

diesel::table! {
    file_contents (id) {
        id -> Text,
        sealed -> Text,
    }
}

diesel::table! {
    claims (id) {
        id -> Text,
        community_id -> Text,
        version -> BigInt,
        number -> Text,
        state -> Text,
        building -> Text,
        stair -> Text,
        room -> Text,
        basis -> Text,
        person -> Nullable<Text>,
        created_at -> BigInt,
        decided_at -> Nullable<BigInt>,
        reason -> Nullable<Text>,
        roll_id -> Nullable<Text>,
        erase_at -> Nullable<BigInt>,
        is_phone_change -> Bool,
    }
}

// The columns of `claims` that are written on submission. The lookup columns appear only here,
// because of diesel's limit of 16 columns.
diesel::table! {
    #[sql_name = "claims"]
    filed_claims (id) {
        id -> Text,
        community_id -> Text,
        version -> BigInt,
        number -> Text,
        secret_digest -> Text,
        state -> Text,
        building -> Text,
        stair -> Text,
        room -> Text,
        basis -> Text,
        person -> Nullable<Text>,
        created_at -> BigInt,
        phone_key -> Nullable<Text>,
        holder -> Nullable<Text>,
        is_phone_change -> Bool,
        way -> Nullable<Text>,
    }
}

// The columns of `claims` that enrol a phone.
diesel::table! {
    #[sql_name = "claims"]
    enrolments (id) {
        id -> Text,
        community_id -> Text,
        state -> Text,
        created_at -> BigInt,
        decided_at -> Nullable<BigInt>,
        way -> Nullable<Text>,
        sent_at -> Nullable<BigInt>,
        moves -> BigInt,
        wrong_codes -> BigInt,
        photo_erase_at -> Nullable<BigInt>,
        late_rejection -> Nullable<Text>,
    }
}

diesel::table! {
    opened_ballots (claim_id, poll_id, number, link) {
        claim_id -> Text,
        poll_id -> Text,
        number -> BigInt,
        link -> Text,
        slip_id -> Text,
        serial_digest -> Nullable<Text>,
        moves -> BigInt,
    }
}

diesel::table! {
    notices (id) {
        id -> Text,
        poll_id -> Text,
        version -> BigInt,
        kind -> Text,
        text -> Text,
        places -> Text,
        digest -> Nullable<Text>,
        corrects -> Nullable<Text>,
        created_at -> BigInt,
        created_by -> Text,
        frozen_at -> Nullable<BigInt>,
        frozen_by -> Nullable<Text>,
        relayed_by -> Nullable<Text>,
        meaning -> Text,
    }
}

diesel::table! {
    board_entries (id) {
        id -> Text,
        community_id -> Text,
        number -> BigInt,
        kind -> Text,
        state -> Text,
        title -> Text,
        content -> Nullable<Text>,
        digest -> Text,
        corrects -> Nullable<Text>,
        posted_at -> BigInt,
        taken_down_at -> Nullable<BigInt>,
        origin -> Text,
        relayed_by -> Nullable<Text>,
        remainder -> Nullable<Text>,
        poll_news -> Nullable<Text>,
    }
}

diesel::table! {
    take_downs (id) {
        id -> Text,
        community_id -> Text,
        subject -> Text,
        subject_id -> Text,
        part -> BigInt,
        number -> BigInt,
        scope -> Text,
        ground -> Nullable<Text>,
        taken_by -> Text,
        account_id -> Nullable<Text>,
        taken_at -> BigInt,
        sealed -> Nullable<Text>,
        files -> Text,
        erase_at -> Nullable<BigInt>,
        undone_at -> Nullable<BigInt>,
        undone_by -> Nullable<Text>,
    }
}

diesel::table! {
    postings (id) {
        id -> Text,
        notice_id -> Text,
        place -> Text,
        seen -> Text,
        at -> BigInt,
        recorded_at -> BigInt,
        recorded_by -> Text,
        photo_id -> Text,
        photo_digest -> Text,
    }
}

diesel::table! {
    nominations (id) {
        id -> Text,
        poll_id -> Text,
        version -> BigInt,
        number -> Text,
        secret_digest -> Text,
        holder -> Text,
        account_id -> Nullable<Text>,
        origin -> Text,
        standing -> Text,
        content -> Nullable<Text>,
        created_at -> BigInt,
        form_queue -> Nullable<Text>,
    }
}

diesel::table! {
    candidate_draws (poll_id, seq) {
        poll_id -> Text,
        seq -> BigInt,
        entrants -> Text,
        source -> Text,
        seed_from -> BigInt,
        announced_at -> BigInt,
        seed -> Nullable<Text>,
        seeded_at -> Nullable<BigInt>,
    }
}

diesel::table! {
    candidate_strikes (poll_id, candidate) {
        poll_id -> Text,
        candidate -> BigInt,
        document -> Text,
        struck_at -> BigInt,
        struck_by -> Nullable<Text>,
        log_idx -> Nullable<BigInt>,
    }
}

diesel::table! {
    candidate_orders (poll_id) {
        poll_id -> Text,
        rule -> Text,
        draw_seq -> Nullable<BigInt>,
        undecided -> Text,
        reason -> Nullable<Text>,
        nominations -> Text,
    }
}

diesel::table! {
    used_nonces (digest) {
        digest -> Text,
        expires_at -> BigInt,
    }
}

diesel::table! {
    cast_sessions (id) {
        id -> Text,
        poll_id -> Text,
        number -> BigInt,
        credential -> Text,
        slip_id -> Text,
        serial_digest -> Text,
        begun_at -> BigInt,
        expires_at -> BigInt,
        pairing -> Text,
        attempts -> BigInt,
        level -> Nullable<Text>,
        attested_by -> Text,
        confirmed_at -> Nullable<BigInt>,
        reference -> Nullable<Text>,
        another_at -> Nullable<BigInt>,
        check_id -> Nullable<Text>,
    }
}

diesel::table! {
    check_requests (id) {
        id -> Text,
        community_id -> Text,
        serial_digest -> Text,
        person -> Text,
        expires_at -> BigInt,
        claim_id -> Nullable<Text>,
    }
}

diesel::table! {
    identity_checks (id) {
        id -> Text,
        community_id -> Text,
        number -> BigInt,
        holder -> Text,
        person -> Text,
        witness_id -> Text,
        reset_by -> Nullable<Text>,
        checked_at -> BigInt,
        ended -> Nullable<Text>,
        ended_by -> Nullable<Text>,
        ended_at -> Nullable<BigInt>,
        claim_id -> Nullable<Text>,
        method -> Text,
        moves -> BigInt,
    }
}

diesel::table! {
    polls_without_checks (poll_id) {
        poll_id -> Text,
    }
}

diesel::table! {
    papers (id) {
        id -> Text,
        poll_id -> Text,
        digest -> Text,
        serial -> Text,
        number -> Nullable<BigInt>,
        issued_by -> Nullable<Text>,
        issued_at -> Nullable<BigInt>,
        handed_by -> Nullable<Text>,
        handed_at -> Nullable<BigInt>,
        returned_by -> Nullable<Text>,
        returned_at -> Nullable<BigInt>,
        fate -> Nullable<Text>,
        because -> Nullable<Text>,
        log_idx -> Nullable<BigInt>,
        serial_digest -> Nullable<Text>,
        attested_by -> Nullable<Text>,
    }
}

diesel::table! {
    paper_counts (poll_id) {
        poll_id -> Text,
        round -> BigInt,
        differences -> Text,
        agreed -> Bool,
        scan -> Nullable<Text>,
        scan_by -> Nullable<Text>,
        sheet -> Nullable<Text>,
        sealed_at -> Nullable<BigInt>,
        begun_anew -> Text,
    }
}

diesel::table! {
    paper_tallies (poll_id, round, account_id) {
        poll_id -> Text,
        round -> BigInt,
        account_id -> Text,
        name -> Text,
        entered_at -> BigInt,
        content -> Text,
        method -> Text,
    }
}

diesel::table! {
    counts (poll_id) {
        poll_id -> Text,
        handed_in -> BigInt,
        sheet -> Text,
        begun_at -> BigInt,
        people_tally -> Nullable<Text>,
        area_tally -> Nullable<Text>,
        ballots -> Nullable<BigInt>,
        area -> Nullable<BigInt>,
        statement -> Nullable<Text>,
        tallied_at -> Nullable<BigInt>,
        signed_at -> Nullable<BigInt>,
        complete_at -> Nullable<BigInt>,
        id_methods -> Nullable<Text>,
    }
}

diesel::table! {
    results (poll_id) {
        poll_id -> Text,
        size -> BigInt,
        people -> Text,
        area -> Text,
        certificate -> Text,
        record -> Text,
        counted_at -> BigInt,
        revised_readme -> Bool,
        corrections -> Nullable<Text>,
        corrected_record -> Nullable<Text>,
        supplement_size -> Nullable<BigInt>,
        public_certificate -> Nullable<Text>,
        public_original -> Nullable<Text>,
    }
}

diesel::table! {
    rulings (poll_id, number) {
        poll_id -> Text,
        number -> BigInt,
        state -> Text,
        content -> Text,
    }
}

diesel::table! {
    closing_signatures (poll_id, place) {
        poll_id -> Text,
        place -> BigInt,
        signature -> Text,
        at -> BigInt,
    }
}

diesel::table! {
    trustee_shares (poll_id, place) {
        poll_id -> Text,
        place -> BigInt,
        share -> Text,
        at -> BigInt,
    }
}

diesel::table! {
    sms_counts (day, scope, share) {
        day -> BigInt,
        scope -> Text,
        share -> Text,
        sent -> BigInt,
    }
}

diesel::table! {
    stored_bytes (community_id) {
        community_id -> Text,
        bytes -> BigInt,
        initial_bytes -> BigInt,
    }
}

diesel::table! {
    budget_limits (scope, name) {
        scope -> Text,
        name -> Text,
        amount -> BigInt,
    }
}

diesel::table! {
    time_stamps (digest) {
        digest -> Text,
        community_id -> Text,
        kind -> Text,
        poll_id -> Nullable<Text>,
        board_size -> Nullable<BigInt>,
        requested_at -> BigInt,
        due_at -> Nullable<BigInt>,
        tried_at -> Nullable<BigInt>,
        failure -> Nullable<Text>,
        reply -> Nullable<Text>,
    }
}

diesel::table! {
    feeds (community_id) {
        community_id -> Text,
        last_position -> BigInt,
    }
}

diesel::table! {
    feed_events (id) {
        id -> Text,
        community_id -> Text,
        position -> BigInt,
        kind -> Text,
        at -> BigInt,
        poll_id -> Nullable<Text>,
        object_id -> Nullable<Text>,
    }
}

diesel::table! {
    webhooks (id) {
        id -> Text,
        community_id -> Text,
        sealed -> Text,
        origin -> Text,
        created_at -> BigInt,
        delivered_position -> BigInt,
        due_at -> Nullable<BigInt>,
        attempts -> BigInt,
        leased_until -> Nullable<BigInt>,
        failures -> BigInt,
        failing_since -> Nullable<BigInt>,
        failure -> Nullable<Text>,
    }
}

diesel::joinable!(memberships -> accounts (account_id));
diesel::joinable!(company_staff -> accounts (account_id));
diesel::allow_tables_to_appear_in_same_query!(company_staff, accounts);
diesel::allow_tables_to_appear_in_same_query!(office_staff, accounts);
diesel::allow_tables_to_appear_in_same_query!(office_staff, offices);
diesel::allow_tables_to_appear_in_same_query!(turnouts, voter_lists);
diesel::allow_tables_to_appear_in_same_query!(webhooks, feeds);
diesel::allow_tables_to_appear_in_same_query!(refresh_tokens, sessions);
diesel::allow_tables_to_appear_in_same_query!(memberships, accounts, communities);
diesel::allow_tables_to_appear_in_same_query!(polls, communities);
diesel::allow_tables_to_appear_in_same_query!(notices, postings);
diesel::allow_tables_to_appear_in_same_query!(notices, polls);
diesel::allow_tables_to_appear_in_same_query!(releases, slips);
diesel::allow_tables_to_appear_in_same_query!(roll_units, rolls);
diesel::allow_tables_to_appear_in_same_query!(roll_lookups, roll_units);
diesel::allow_tables_to_appear_in_same_query!(file_contents, files);
diesel::allow_tables_to_appear_in_same_query!(claims, files);
diesel::allow_tables_to_appear_in_same_query!(issues, files);
diesel::joinable!(poll_staff -> accounts (account_id));
diesel::allow_tables_to_appear_in_same_query!(poll_staff, accounts);
diesel::allow_tables_to_appear_in_same_query!(poll_offices, polls);
diesel::allow_tables_to_appear_in_same_query!(erasures, polls);
diesel::allow_tables_to_appear_in_same_query!(term_polls, polls);
diesel::allow_tables_to_appear_in_same_query!(rulings, polls);
diesel::allow_tables_to_appear_in_same_query!(poll_steps, polls);
diesel::allow_tables_to_appear_in_same_query!(poll_origins, polls);
diesel::allow_tables_to_appear_in_same_query!(slip_origins, polls);
diesel::allow_tables_to_appear_in_same_query!(identity_checks, erasure_holds);
diesel::allow_tables_to_appear_in_same_query!(identity_checks, enrolments);
diesel::allow_tables_to_appear_in_same_query!(slip_deliveries, slip_deliveries_taken_back);
diesel::allow_tables_to_appear_in_same_query!(cast_sessions, mandates);
diesel::allow_tables_to_appear_in_same_query!(cast_sessions, slips);
diesel::allow_tables_to_appear_in_same_query!(mandates, poll_voters);
diesel::allow_tables_to_appear_in_same_query!(voter_requests, poll_voters);
