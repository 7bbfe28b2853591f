//! Checks whether a phone number can receive SMS.

/// Whether this is a mainland mobile number: 11 digits, starting with 13 to 19. Gateways do not
/// deliver to landlines, hotlines or foreign numbers.
pub fn takes_sms(number: &str) -> bool {
    let digits = number.len() == 11 && number.bytes().all(|byte| byte.is_ascii_digit());
    digits && matches!(number.as_bytes(), [b'1', b'3'..=b'9', ..])
}

#[cfg(test)]
mod tests {
    use super::takes_sms;

    #[test]
    fn only_mainland_mobile_numbers_can_receive_sms() {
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
