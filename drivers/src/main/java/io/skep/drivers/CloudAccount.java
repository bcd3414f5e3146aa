package io.skep.drivers;

import java.util.List;

/**
 * The account that a cloud would bill for a host.
 *
 * @param description identifies the account for the user, such as {@code AWS account 123456789012}; contains no secret
 * @param warnings full sentences about what may make the host unusable, or about a check that the credentials do not
 *     allow
 */
public record CloudAccount(String description, List<String> warnings) {
    public CloudAccount {
        warnings = List.copyOf(warnings);
    }
}
