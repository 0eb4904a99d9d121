//! Compares the products' tables with the arithmetic of their quorums, for random sites, distances, loads and settings.

use super::arithmetic::between;
use super::{setup, survey_until};
use netsplit_catalogue::link;
use netsplit_engine::scenario::Scenario;
use netsplit_kit::quorum::{Tally, majority};
use netsplit_sim::{NodeId, NodeSet, ServiceState};
use netsplit_survival::{Finding, Kind};
use netsplit_test_kit::status::Dice;
use netsplit_test_support::effort::{effort, first_seed};
use netsplit_test_support::runs::{lab, on_all_cores};

const NODES_MAX: u64 = 16;

/// A cluster of some product, and what its manual says about it.
struct Cluster {
    lab: &'static str,
    settings: Vec<(&'static str, String)>,
    /// The site of each server.
    sites: Vec<usize>,
    /// Returns what a client gets who can reach only these nodes.
    service: Box<dyn Fn(Tally) -> ServiceState>,
    can_lose_data: bool,
}

fn pick<T: Copy>(dice: &mut Dice, choices: &[T]) -> T {
    choices[between(dice, 0, choices.len() - 1)]
}

fn count_between(dice: &mut Dice, least: u64, most: u64) -> u64 {
    between(dice, least as usize, most as usize) as u64
}

fn random_sites(dice: &mut Dice, servers: u64) -> Vec<usize> {
    let count = between(dice, 2, 4);
    (0..servers).map(|_| between(dice, 1, count)).collect()
}

fn works_if(is_served: bool) -> ServiceState {
    if is_served { ServiceState::Working } else { ServiceState::Blocked }
}

fn etcd(dice: &mut Dice) -> Cluster {
    let voters = count_between(dice, 2, 5);
    let learners = count_between(dice, 0, 1);
    let settings = vec![
        ("like", "etcd".to_owned()),
        ("servers", voters.to_string()),
        ("learners", learners.to_string()),
        ("reads", pick(dice, &["read-index", "local"]).to_owned()),
    ];
    let service = Box::new(move |up: Tally| works_if(up.among(Tally::first(voters)).is_majority(voters)));
    Cluster {
        lab: "raft",
        settings,
        sites: random_sites(dice, voters + learners),
        service,
        can_lose_data: false,
    }
}

fn zookeeper(dice: &mut Dice) -> Cluster {
    let servers = count_between(dice, 2, 6);
    let settings = vec![
        ("like", "zookeeper".to_owned()),
        ("servers", servers.to_string()),
        ("sync", pick(dice, &["on", "off"]).to_owned()),
    ];
    let service = Box::new(move |up: Tally| works_if(up.among(Tally::first(servers)).is_majority(servers)));
    Cluster { lab: "zab", settings, sites: random_sites(dice, servers), service, can_lose_data: false }
}

/// A primary needs a majority of all votes, and a write needs its concern's number of members with data.
fn mongodb(dice: &mut Dice) -> Cluster {
    let servers = count_between(dice, 3, 5);
    let arbiters = count_between(dice, 0, 1);
    let passives = count_between(dice, 0, 1);
    let with_data = servers - arbiters;
    let (concern, copies) = pick(dice, &[("1", 1), ("2", 2), ("majority", majority(servers))]);
    let settings = vec![
        ("servers", servers.to_string()),
        ("arbiters", arbiters.to_string()),
        ("passives", passives.to_string()),
        ("preferred", count_between(dice, 0, 1).to_string()),
        ("w", concern.to_owned()),
    ];
    let service = Box::new(move |up: Tally| {
        let has_primary = up.among(Tally::first(servers)).is_majority(servers)
            && !up.among(Tally::first(with_data - passives)).is_empty();
        works_if(has_primary && up.among(Tally::first(with_data)).count() >= copies)
    });
    let can_lose_data = copies < majority(servers);
    Cluster { lab: "replica-sets", settings, sites: random_sites(dice, servers), service, can_lose_data }
}

/// A record is committed once `min.insync.replicas` brokers have it. With `acks=1`, a producer doesn't wait for that.
fn kafka(dice: &mut Dice) -> Cluster {
    let brokers = count_between(dice, 2, 5);
    let needed = count_between(dice, 1, brokers.min(3));
    let acks = pick(dice, &["all", "all", "1"]);
    let settings = vec![
        ("like", "kafka".to_owned()),
        ("brokers", brokers.to_string()),
        ("min_insync_replicas", needed.to_string()),
        ("acks", acks.to_owned()),
    ];
    // It comes after the two producers and the consumer.
    let controller = NodeId(brokers as u16 + 3);
    let service = Box::new(move |up: Tally| {
        let count = up.among(Tally::first(brokers)).count();
        let has_leader = up.contains(NodeId(0)) || up.contains(controller) && count > 0;
        match works_if(up.contains(controller) && count >= needed) {
            ServiceState::Blocked if acks == "1" && has_leader => ServiceState::Partial,
            state => state,
        }
    });
    Cluster { lab: "isr", settings, sites: random_sites(dice, brokers), service, can_lose_data: acks == "1" }
}

/// The replication of a Cassandra keyspace.
struct Keyspace {
    placement: &'static str,
    factor: u64,
    /// The nodes of each site.
    sites: Vec<Tally>,
}

impl Keyspace {
    fn nodes(&self) -> Tally {
        self.sites.iter().copied().fold(Tally::default(), Tally::union)
    }

    fn data_centres(&self) -> Vec<Tally> {
        if self.placement == "per-site" { self.sites.clone() } else { vec![self.nodes()] }
    }

    /// With virtual nodes, every set that the placement allows holds some keys.
    fn replica_sets(&self) -> Vec<Tally> {
        let set = |bits: u32| self.nodes().iter().filter(move |node| (bits >> node.0) & 1 == 1);
        let all = (0..1 << self.nodes().count()).map(|bits| set(bits).fold(Tally::default(), Tally::with));
        all.filter(|replicas| self.allows(*replicas)).collect()
    }

    fn allows(&self, replicas: Tally) -> bool {
        let has_its_share =
            |centre: &Tally| replicas.among(*centre).count() == self.factor.min(centre.count());
        let fullest = self.sites.iter().map(|site| replicas.among(*site).count()).max().unwrap_or(0);
        let keeps_up =
            |rack: &Tally| replicas.among(*rack) == *rack || replicas.among(*rack).count() + 1 >= fullest;
        self.data_centres().iter().all(has_its_share)
            && (self.placement != "spread" || self.sites.iter().all(keeps_up))
    }

    /// The clients have no site, so any data centre will do for a local quorum.
    fn meets(&self, level: &str, replicas: Tally) -> bool {
        let centres = self.data_centres();
        let all = self.factor * centres.len() as u64;
        match level {
            "ONE" => !replicas.is_empty(),
            "QUORUM" => replicas.is_majority(all),
            "LOCAL_QUORUM" => centres.iter().any(|centre| replicas.among(*centre).is_majority(self.factor)),
            _ => replicas.count() == all,
        }
    }

    fn service(&self, levels: [&str; 2], up: Tally) -> ServiceState {
        let sets = self.replica_sets();
        let met: Vec<bool> =
            sets.iter().flat_map(|set| levels.map(|level| self.meets(level, set.among(up)))).collect();
        if met.contains(&true) && met.contains(&false) { ServiceState::Partial } else { works_if(met[0]) }
    }
}

fn cassandra(dice: &mut Dice) -> Cluster {
    let nodes = count_between(dice, 3, 6);
    let sites = random_sites(dice, nodes);
    let nodes_in = |site: usize| {
        (0..).zip(&sites).filter(move |(_, other)| **other == site).map(|(node, _)| NodeId(node))
    };
    let members = (1..=4).map(|site| nodes_in(site).fold(Tally::default(), Tally::with));
    let mut keyspace = Keyspace {
        placement: pick(dice, &["ring", "per-site", "spread"]),
        factor: count_between(dice, 1, 3),
        sites: members.filter(|site| !site.is_empty()).collect(),
    };
    keyspace.factor =
        keyspace.data_centres().iter().map(|centre| centre.count()).fold(keyspace.factor, u64::min);
    let levels = [(); 2].map(|()| pick(dice, &["ONE", "QUORUM", "QUORUM", "LOCAL_QUORUM", "ALL"]));
    let settings = vec![
        ("like", "cassandra".to_owned()),
        ("nodes", nodes.to_string()),
        ("n", keyspace.factor.to_string()),
        ("placement", keyspace.placement.to_owned()),
        ("read_level", levels[0].to_owned()),
        ("write_level", levels[1].to_owned()),
    ];
    let service = Box::new(move |up| keyspace.service(levels, up));
    Cluster { lab: "quorum", settings, sites, service, can_lose_data: true }
}

/// Gives the cluster a load, and its sites distances of up to 150 ms.
fn scenario_of(cluster: &Cluster, dice: &mut Dice) -> Scenario {
    let mut settings = cluster.settings.clone();
    settings.push(("rate", pick(dice, &["0", "0.5", "2", "5", "20"]).to_owned()));
    let bare = setup(cluster.lab, &settings, &[]);
    let world = lab(cluster.lab).build(&bare.settings, 1).expect("the settings are valid");
    let placed = world.node_names().iter().zip(&cluster.sites);
    let mut lines: Vec<String> = placed.map(|(name, site)| format!("given {name} site=Zone{site}")).collect();
    let mut sites = cluster.sites.clone();
    sites.sort_unstable();
    sites.dedup();
    for (nth, one) in sites.iter().enumerate() {
        for other in &sites[..nth] {
            let max = between(dice, 1, 150);
            let min = max - max / 10;
            lines.push(format!("slow from=Zone{one} to=Zone{other} min={min} max={max}"));
            lines.push(format!("slow from=Zone{other} to=Zone{one} min={min} max={max}"));
        }
    }
    Scenario { seed: dice.below(1 << 32), ..setup(cluster.lab, &settings, &lines) }
}

/// Returns what is wrong with a finding, if anything.
fn mistake(cluster: &Cluster, Finding { failure, outcome, .. }: &Finding) -> Option<String> {
    let all = Tally::first(NODES_MAX);
    let servers = |nodes: &NodeSet| nodes.iter().fold(Tally::default(), Tally::with);
    let (found, expected) = if let [victims] = &failure.sides[..] {
        (vec![Some(outcome.state)], vec![Some((cluster.service)(all.except(servers(victims))))])
    } else {
        (
            outcome.sides.clone(),
            failure.sides.iter().map(|side| Some((cluster.service)(servers(side)))).collect(),
        )
    };
    let is_data_lost = outcome.is_data_lost();
    (found != expected || is_data_lost && !cluster.can_lose_data).then(|| {
        format!(
            "{:?} in {:?} gives {found:?} and not {expected:?}. Data lost: {is_data_lost}. {} #/m/{}",
            failure.actions,
            cluster.settings,
            outcome.status(),
            link::encode(&outcome.scenario)
        )
    })
}

fn check_placements(random_cluster: fn(&mut Dice) -> Cluster) {
    on_all_cores(effort(2, 40), |number| {
        let dice = &mut Dice(first_seed() * 1_000 + number);
        let cluster = random_cluster(dice);
        let survey = survey_until(&scenario_of(&cluster, dice), |kind, _| kind == Kind::Link);
        // A count of nodes says nothing about a single link, or about Kafka without any of its controllers.
        let is_counted = |it: &&Finding| !matches!(it.failure.kind, Kind::Link | Kind::ServiceLoss);
        let findings: Vec<_> = survey.findings().iter().filter(is_counted).collect();
        assert!(findings.iter().any(|it| it.failure.kind == Kind::SiteLoss));
        let mistakes: Vec<String> =
            findings.iter().filter_map(|finding| mistake(&cluster, finding)).collect();
        assert!(mistakes.is_empty(), "{}", mistakes.join("\n"));
    });
}

#[test]
#[ignore = "slow: `cargo xtask test --full` runs it"]
fn etcd_serves_where_a_majority_of_its_voters_is() {
    check_placements(etcd);
}

#[test]
#[ignore = "slow: `cargo xtask test --full` runs it"]
fn zookeeper_serves_where_a_majority_is() {
    check_placements(zookeeper);
}

#[test]
#[ignore = "slow: `cargo xtask test --full` runs it"]
fn mongodb_serves_where_it_has_a_primary_and_enough_members_with_data() {
    check_placements(mongodb);
}

#[test]
#[ignore = "slow: `cargo xtask test --full` runs it"]
fn kafka_serves_where_it_has_its_controllers_and_enough_brokers() {
    check_placements(kafka);
}

#[test]
#[ignore = "slow: `cargo xtask test --full` runs it"]
fn cassandra_serves_each_key_where_enough_of_its_replicas_are() {
    check_placements(cassandra);
}
