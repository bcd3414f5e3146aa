package io.skep.plans.apply;

import java.util.Optional;

/**
 * Credentials for a registry, stored on this machine and looked up at the time of use. They cannot be printed or
 * serialized, and never appear in a plan, a state or a log.
 */
public final class RegistryCredentials {
    private final String user;
    private final String password;
    private final Optional<String> token;

    private RegistryCredentials(String user, String password, Optional<String> token) {
        this.user = user;
        this.password = password;
        this.token = token;
    }

    /** Creates credentials from a user name and a password. */
    public static RegistryCredentials of(String user, String password) {
        return new RegistryCredentials(user, password, Optional.empty());
    }

    /** Creates credentials from a token, which replaces both the user name and the password. */
    public static RegistryCredentials ofToken(String token) {
        return new RegistryCredentials("", "", Optional.of(token));
    }

    public String user() {
        return user;
    }

    /** Returns the password in plaintext, for use in a request. */
    public String revealPassword() {
        return password;
    }

    /**
     * Returns the token in plaintext, for use in a request. Empty if these credentials are a user name and a password.
     */
    public Optional<String> revealToken() {
        return token;
    }

    @Override
    public String toString() {
        return "(login)";
    }
}
