//! Which phone numbers take SMS.

/// Whether this is a mobile number of mainland China, digits only: 11 digits from 13 to 19.
/// Landlines, hotlines and numbers abroad get no message from the carriers' gateways.
pub fn takes_sms(number: &str) -> bool {
    let digits = number.len() == 11 && number.bytes().all(|byte| byte.is_ascii_digit());
    digits && matches!(number.as_bytes(), [b'1', b'3'..=b'9', ..])
}

#[cfg(test)]
mod tests {
    use super::takes_sms;

    #[test]
    fn mobile_numbers_take_sms() {
        for number in ["13804312345", "14504312345", "19900008133"] {
            assert!(takes_sms(number), "{number}");
        }
        for number in [
            "043188123456",
            "88123456",
            "4008001234",
            "12345678901",
            "1380431234",
            "138043123456",
            "",
            "１３８０４３１２３４５",
        ] {
            assert!(!takes_sms(number), "{number}");
        }
    }
}
