//! Phone numbers 手机号 in a cell.

pub(in crate::roll_import) use crate::spelling::phone::{is_phone, phones};

/// Masks a number as `138****5678`, which is enough to check against paper records but not to call.
pub(in crate::roll_import) fn masked(text: &str) -> String {
    super::identity::masked_digits(text, 3, 4)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn masking_hides_the_middle_of_a_phone_number() {
        assert_eq!(masked("13812345678/13912345679"), "138****5678/139****5679");
        assert_eq!(masked("1234"), "****");
    }
}
