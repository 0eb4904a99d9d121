//! Reads the query of a URL, the part after `?`.
//!
//! Our queries aren't form data. A `+` is a plus sign, as in a regular expression or in code, and some values
//! have to be split further before they are [`decoded`].

use percent_encoding::percent_decode_str;
use std::borrow::Cow;

/// Returns each name with its encoded value, or with `None` if no `=` follows the name.
pub fn pairs(query: &str) -> impl Iterator<Item = (&str, Option<&str>)> {
    let pairs = query.split('&').filter(|pair| !pair.is_empty());
    pairs.map(|pair| pair.split_once('=').map_or((pair, None), |(name, value)| (name, Some(value))))
}

/// Returns the first value of `name`, still encoded.
pub fn value<'q>(query: &'q str, name: &str) -> Option<&'q str> {
    pairs(query).find_map(|(found, value)| value.filter(|_| found == name))
}

/// Returns the query without any value of `name`.
pub fn without(query: &str, name: &str) -> String {
    query.split('&').filter(|pair| value(pair, name).is_none()).collect::<Vec<_>>().join("&")
}

/// Decodes the percent escapes in a value.
pub fn decoded(value: &str) -> Cow<'_, str> {
    percent_decode_str(value).decode_utf8_lossy()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn values_keep_their_plus_and_equals_signs() {
        let query = "flag&&code=a+b=%26&code=2";
        assert!(pairs(query).eq([("flag", None), ("code", Some("a+b=%26")), ("code", Some("2"))]));
        assert_eq!(value(query, "code").map(decoded).as_deref(), Some("a+b=&"));
        assert_eq!(without("a=1&from=x&b", "from"), "a=1&b");
    }
}
