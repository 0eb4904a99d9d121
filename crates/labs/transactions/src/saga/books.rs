//! The accounts in which the services track money and lamps, and the changes that each step makes to those
//! accounts.

use super::Config;
use super::work::{Purpose, Saga, Step};
use netsplit_sim::{NodeId, SortedMap};
use serde::Serialize;
use smallvec::SmallVec;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub enum Account {
    /// The shop's money, in euros.
    Till,
    /// A customer's money, in euros.
    Customer(NodeId),
    /// Lamps for sale.
    Shelf,
    /// Lamps that have been shipped.
    Sent,
}

impl Account {
    pub fn opening_balance(self, config: &Config) -> i64 {
        match self {
            Account::Customer(_) => config.money as i64,
            Account::Shelf => config.lamps as i64,
            Account::Till | Account::Sent => 0,
        }
    }
}

/// The amounts that a step adds to the accounts it affects.
type Changes = SmallVec<(Account, i64), 2>;

#[derive(Clone, Debug, Default, Serialize)]
pub struct Books(SortedMap<Account, i64>);

impl Books {
    pub fn of(accounts: &[(Account, i64)]) -> Self {
        let mut books = Books::default();
        for (account, amount) in accounts {
            books.0.insert(*account, *amount);
        }
        books
    }

    pub fn get(&self, account: Account) -> i64 {
        self.0.get(&account).copied().unwrap_or(0)
    }

    pub fn iter(&self) -> impl Iterator<Item = (Account, i64)> {
        self.0.iter().map(|(account, amount)| (*account, *amount))
    }

    /// Raises every account to at least its opening balance.
    pub fn refill(&mut self, config: &Config) {
        for (account, amount) in self.clone().iter() {
            self.0.insert(account, amount.max(account.opening_balance(config)));
        }
    }

    /// Applies a step, or its compensation if `undo` is set. A lamp costs `price` euros.
    ///
    /// # Errors
    ///
    /// If an account would become negative, returns that account and changes nothing.
    pub fn change(&mut self, saga: Saga, step: Step, price: u64, undo: bool) -> Result<(), Account> {
        let sign = if undo { -1 } else { 1 };
        let changes: Changes = changes_of(saga, step, price as i64)
            .into_iter()
            .map(|(account, by)| (account, sign * by))
            .collect();
        if let Some((account, _)) = changes.iter().find(|(account, by)| self.get(*account) + by < 0) {
            return Err(*account);
        }
        for (account, by) in changes {
            let amount = self.get(account) + by;
            self.0.insert(account, amount);
        }
        Ok(())
    }
}

fn changes_of(saga: Saga, step: Step, price: i64) -> Changes {
    match (saga.purpose, step) {
        (Purpose::Buy { customer, .. }, Step::Payment) => {
            Changes::from([(Account::Customer(customer), -price), (Account::Till, price)])
        }
        (Purpose::Buy { .. }, Step::Inventory) => Changes::from([(Account::Shelf, -1)]),
        (Purpose::Buy { .. }, Step::Shipping) => Changes::from([(Account::Sent, 1)]),
        (Purpose::Restock, Step::Payment) => Changes::from([(Account::Till, -price)]),
        (Purpose::Restock, Step::Inventory) => Changes::from([(Account::Shelf, 1)]),
        (Purpose::Restock, Step::Shipping) => Changes::new(),
    }
}
