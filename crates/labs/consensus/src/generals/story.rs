//! Story lines that narrate the orders, lies and decisions.

netsplit_sim::story! {
    all STORY;
    ORDERS_ATTACK "generals.orders-attack" "{0} orders an attack." => "order given";
    ORDERS_RETREAT "generals.orders-retreat" "{0} orders a retreat." => "order given";
    ATTACKS "generals.attacks" "{0} attacks." => "decided";
    RETREATS "generals.retreats" "{0} retreats." => "decided";
    MISSES_VOTE "generals.misses-vote" "{0} retreats: {1}'s silence counts as a vote to retreat." => "decided";
    IS_LOYAL "generals.is-loyal" "{0} won't obey you: first make it a traitor that lies on command.";
    LIES_TO "generals.lies-to" "{0} will lie to {1} from now on.";
    STOPS_LYING "generals.stops-lying" "{0} stops lying to {1}.";
    SAYS_ATTACK "generals.says-attack" "{0} lies to {1}: it says “attack” instead of “retreat”." => "lie told";
    SAYS_RETREAT "generals.says-retreat" "{0} lies to {1}: it says “retreat” instead of “attack”." => "lie told";
    TELLS_ALL_ATTACK "generals.tells-all-attack" "{0} sends out a lie: its messages say “attack” instead of “retreat”." => "lie told";
    TELLS_ALL_RETREAT "generals.tells-all-retreat" "{0} sends out a lie: its messages say “retreat” instead of “attack”." => "lie told";
    WITHHOLDS "generals.withholds" "{0} can't change a signed order, so it withholds the order from {1}.";
    TWO_ORDERS "generals.two-orders" "{0} holds two different orders with {1}'s signature, so it concludes that {1} is a traitor.";
    REGROUPS "generals.regroups" "{0} sets the old order aside: a new day begins." => "new day";
    ALL_ATTACK "generals.all-attack" "The day ended with every loyal lieutenant attacking." => "all agree";
    ALL_RETREAT "generals.all-retreat" "The day ended with every loyal lieutenant retreating." => "all agree";
    DIVIDED "generals.divided" "The army is divided: some loyal generals attack while others retreat." => "army divided";
    DISAGREE "generals.disagree" "{0} and {1} are both loyal, but one attacks and the other retreats.";
    DISOBEYS "generals.disobeys" "{0} and {1} are both loyal, but {0} doesn't obey {1}'s order.";
    TOO_MANY_TRAITORS "generals.too-many-traitors" "At worst, {0} of {1} generals were faulty, more than m = {2}.";
    TOO_LATE "generals.too-late" "A message took {0} or longer and missed its round.";
    OUT_OF_STEP "generals.out-of-step" "The generals' rounds were out of step for {0}.";
}
