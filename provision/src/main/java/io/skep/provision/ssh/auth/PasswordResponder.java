package io.skep.provision.ssh.auth;

import java.util.List;
import net.schmizz.sshj.userauth.method.AuthKeyboardInteractive;
import net.schmizz.sshj.userauth.method.AuthMethod;
import net.schmizz.sshj.userauth.method.AuthPassword;
import net.schmizz.sshj.userauth.method.ChallengeResponseProvider;
import net.schmizz.sshj.userauth.password.PasswordUtils;
import net.schmizz.sshj.userauth.password.Resource;

/**
 * A password, told where the server asks for one: at once, or in answer to a question whose answer is not shown (RFC 4256). It is told once
 * only, so that a wrong one does not lock the account.
 */
final class PasswordResponder implements ChallengeResponseProvider {

    private final String password;
    private boolean told;

    private PasswordResponder(String password) {
        this.password = password;
    }

    /** The method {@code password}. */
    static AuthMethod direct(String password) {
        return new AuthPassword(PasswordUtils.createOneOff(password.toCharArray()));
    }

    /** The method {@code keyboard-interactive}. */
    static AuthMethod interactive(String password) {
        return new AuthKeyboardInteractive(new PasswordResponder(password));
    }

    @Override
    public List<String> getSubmethods() {
        return List.of();
    }

    @Override
    @SuppressWarnings("rawtypes") // SSHJ declares it so
    public void init(Resource resource, String name, String instruction) {
        // What a server says around its questions is for people.
    }

    @Override
    public char[] getResponse(String prompt, boolean echo) {
        boolean wanted = !echo && !told;
        told |= wanted;
        return wanted ? password.toCharArray() : new char[0];
    }

    @Override
    public boolean shouldRetry() {
        return false;
    }
}
