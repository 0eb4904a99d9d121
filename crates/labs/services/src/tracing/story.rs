netsplit_sim::story! {
    all STORY;
    ORDERS "tracing.orders" "{0} orders a lamp (order {1}).";
    NOT_RECORDED "tracing.not-recorded"
        "Head sampling doesn't pick order {0}. The sampled flag in its trace context is set to 0, so no \
         service will report a span for it." => "not recorded" => "not sampled";
    BEGINS "tracing.begins" "The {0} service starts a span for order {1}.";
    GIVES_UP "tracing.gives-up"
        "The {0} service has waited {1} without a reply, so it gives up on \
         its call for order {2}." => "given up" => "abandoned";
    ANSWERED "tracing.answered" "{0} gets the reply to order {2} after {1}." => "answered";
    SLOW "tracing.slow"
        "{0} waited {1} for order {2}. Which service was slow?" => "slow answer" => "slow reply";
    FAILED "tracing.failed"
        "{0}'s order {1} ends unconfirmed after {2}, but might be partly done." => "failed";
    KEEPS "tracing.keeps" "The {0} stores a trace (spans so far: {1}, longest span: {2})." => "trace kept";
    DROPS "tracing.drops"
        "The {0} drops a trace (spans: {1}), because no span failed and the longest took only \
         {2}." => "trace dropped";
    ADDS_LATE "tracing.adds-late" "A span arrives after the root span, so the {0}'s trace grows to {2} spans." => "late span";
    BOTTLENECK "tracing.bottleneck"
        "The {0} service itself spent an unusually long {1} on order {2}." => "bottleneck";
    // Reported by the monitors, since no single node can detect this.
    BEFORE_ITS_CAUSE "tracing.before-its-cause"
        "The timestamps say that the {0} service started work {1} before its caller, the {2} service. Their \
         clocks must disagree." => "before its cause" => "clock skew";
}

// Property violations.
netsplit_sim::story! {
    OTHER_TRACE "tracing.other-trace" "The {0} service and its caller use different trace IDs for order {1}.";
    ALONE "tracing.alone" "For order {1}, the {0} service and its caller made different sampling decisions. The trace has a gap.";
    OUTLIVES "tracing.outlives"
        "The {1} service has replied without waiting for the {0} service, so a child span is still running \
         after its parent has ended.";
}
