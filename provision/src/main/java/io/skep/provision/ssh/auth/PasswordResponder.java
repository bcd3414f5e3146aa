package io.skep.provision.ssh.auth;

import java.util.List;
import net.schmizz.sshj.userauth.method.AuthKeyboardInteractive;
import net.schmizz.sshj.userauth.method.AuthMethod;
import net.schmizz.sshj.userauth.method.AuthPassword;
import net.schmizz.sshj.userauth.method.ChallengeResponseProvider;
import net.schmizz.sshj.userauth.password.PasswordUtils;
import net.schmizz.sshj.userauth.password.Resource;

/**
 * Supplies a password to the server, either directly or in response to a keyboard-interactive prompt without echo (RFC
 * 4256). The password is sent only once, so that a wrong one does not lock the account.
 */
final class PasswordResponder implements ChallengeResponseProvider {

    private final String password;
    private boolean passwordSent;

    private PasswordResponder(String password) {
        this.password = password;
    }

    /** Returns the {@code password} authentication method. */
    static AuthMethod direct(String password) {
        return new AuthPassword(PasswordUtils.createOneOff(password.toCharArray()));
    }

    /** Returns the {@code keyboard-interactive} authentication method. */
    static AuthMethod interactive(String password) {
        return new AuthKeyboardInteractive(new PasswordResponder(password));
    }

    @Override
    public List<String> getSubmethods() {
        return List.of();
    }

    @Override
    @SuppressWarnings("rawtypes") // SSHJ declares the raw type.
    public void init(Resource resource, String name, String instruction) {
        // The name and instruction are meant for interactive users.
    }

    @Override
    public char[] getResponse(String prompt, boolean echo) {
        boolean shouldSend = !echo && !passwordSent;
        passwordSent |= shouldSend;
        return shouldSend ? password.toCharArray() : new char[0];
    }

    @Override
    public boolean shouldRetry() {
        return false;
    }
}
