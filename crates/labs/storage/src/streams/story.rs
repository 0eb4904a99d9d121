netsplit_sim::story! {
    all STORY;
    READS "streams.reads" "{0} reads an event with value {1} and event time {2}.";
    REPLAYS "streams.replays" "{0} replays the event with value {1} and event time {2}." => "event replayed";
    STAMPS "streams.stamps" "{0} reads an event with value {1} and event time {2}, but stamps it with the processing time, {3}.";
    QUEUES "streams.queues" "{0} hasn't caught up with its log, so the new event, with value {2} and event time {1}, has to wait there.";
    REACHES "streams.reaches" "{0} reaches the event that was waiting in its log, with value {2} and event time {1}, and sends it on.";
    ANNOUNCES "streams.announces" "{0} sends the watermark {1}: it expects no older events.";
    LOG_FULL "streams.log-full" "{0} has no room for more events. Start a new run.";
    ADDS "streams.adds" "{0}'s event from {1} adds {2} to the {3} window, making {4}.";
    WAITS "streams.waits" "{0}'s watermark stays at {3}, because the other input is behind {1}.";
    FIRES "streams.fires" "The watermark reaches {0}, so window {1} fires with a sum of {2}." => "window fires";
    LATE "streams.late" "{0}'s late event from {1} corrects its window's sum to {3}." => "late event";
    DROPS "streams.drops" "The operator drops {0}'s value {2}: its window has already fired." => "late event dropped";
    INJECTS "streams.injects" "{0} saves offset {1} and puts barrier {2} into the stream." => "barrier injected";
    FIRST_BARRIER "streams.first-barrier" "{0} has barrier {1} from {2} and waits for its other input.";
    HOLDS "streams.holds" "{0} holds back the value {1}, which arrived after {2}'s barrier." => "event held back";
    SAVES "streams.saves" "{0} has both barriers and saves its state for checkpoint {1}." => "barriers aligned";
    BUFFERS "streams.buffers" "{0} keeps the sum {1} uncommitted until the next checkpoint is complete.";
    COMPLETE "streams.complete" "{0} gets the barrier, so checkpoint {1} is complete." => "checkpoint complete";
    PUBLISHES "streams.publishes" "{0} publishes a sum of {1} for the {2} window." => "sum published";
    STILL_RUNNING "streams.still-running" "Checkpoint {0} isn't complete yet, so a new checkpoint can't start.";
    RESTARTED "streams.restarted" "{0} has lost its state and asks for a rollback.";
    ROLLS_BACK "streams.rolls-back" "{0} discards any uncommitted output and rolls the whole job back." => "job rolled back";
    REWINDS "streams.rewinds" "{0} rewinds its log to offset {1}.";
    RESTORES "streams.restores" "{0} restores its window state from checkpoint {1}." => "windows restored";
    CLEARS "streams.clears" "{0} starts again with empty windows, because no checkpoint is complete." => "windows restored";
    CANNOT_RESTORE "streams.cannot-restore" "{0} can't restore checkpoint {1}, because the checkpoint is gone from its disk. The job stops.";
    WATERMARK_STUCK "streams.watermark-stuck" "{0} keeps reading, but {1}'s crash holds back the watermark." => "job stalled";
    OUTPUT_STUCK "streams.output-stuck" "{1} is down, so {0} will have to replay these events." => "job stalled";
    COUNTED_TWICE "streams.counted-twice" "The replayed value {0} counts twice: it was already in the checkpoint." => "event counted twice";
}

// Property violations.
netsplit_sim::story! {
    TOO_LARGE "streams.too-large" "A sum of {0} is published for the {1} window, but that window's events add up to only {2}.";
    REPEATED "streams.repeated" "A sum of {0} is published for the {1} window, although a sum of {2} has already been published.";
    MISSING "streams.missing" "The sum for the {0} window should be {1}, but that sum hasn't been published.";
    CHECKPOINT_LOST "streams.checkpoint-lost" "Checkpoint {1} was completed, but {0} has lost its part of that checkpoint.";
}
