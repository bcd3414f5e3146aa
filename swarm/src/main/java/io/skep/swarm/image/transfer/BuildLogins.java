package io.skep.swarm.image.transfer;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.apply.RegistryCredentials;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.Connection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.remote.Scripts;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.warning.ServiceWarnings;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.node.ObjectNode;

/**
 * Lends this machine's logins to one build on a host. Both builders ask a credential helper, which answers from the build's
 * environment, so the credentials are in no file and no argument list.
 */
final class BuildLogins {
    private static final String SETUP = Scripts.load(BuildLogins.class, "build-logins.sh");

    private static final Command READ_CONFIG =
            Command.readOnly("sh", "-c", "cat \"${DOCKER_CONFIG:-$HOME/.docker}/config.json\"");

    private BuildLogins() {}

    /** Returns the lines that a build's script runs in its own directory, or none if the user has no login that it needs. */
    static List<String> script(ApplyContext context, Connection host, Collection<ImageName> bases)
            throws RemoteException, InterruptedException {
        Map<String, RegistryCredentials> logins = find(context, bases);
        if (logins.isEmpty()) {
            return List.of();
        }
        ObjectNode config = configOf(host);
        List<String> answers = new ArrayList<>();
        logins.forEach((server, login) -> {
            config.withObjectProperty("credHelpers").put(server, "skep");
            ObjectNode answer = EngineJson.object()
                    .put("Username", login.revealToken().isPresent() ? "<token>" : login.user())
                    .put("Secret", login.revealToken().orElseGet(login::revealPassword));
            answers.add(server + " " + EngineJson.write(answer));
        });
        return List.of(
                "export SKEP_LOGINS=" + Command.quote(String.join("\n", answers)),
                "config=" + Command.quote(EngineJson.write(config)),
                SETUP);
    }

    private static Map<String, RegistryCredentials> find(ApplyContext context, Collection<ImageName> bases)
            throws InterruptedException {
        Map<String, RegistryCredentials> logins = new TreeMap<>();
        for (String server : bases.stream().map(ImageName::server).distinct().toList()) {
            try {
                context.registryCredentials(server).ifPresent(login -> logins.put(server, login));
            } catch (RemoteException e) {
                context.warnNow(
                        ServiceWarnings.IMAGE_NOT_RESOLVED,
                        "the build gets no credentials for " + server + ": " + FailureMessage.of(e));
            }
        }
        return logins;
    }

    /** The host's own settings stay in force, such as its proxies and its logins to other registries. */
    private static ObjectNode configOf(Connection host) throws RemoteException, InterruptedException {
        try {
            return EngineJson.parse(host.query(READ_CONFIG).stdout()) instanceof ObjectNode own
                    ? own
                    : EngineJson.object();
        } catch (IllegalArgumentException _) {
            // Docker also ignores a file that it cannot parse.
            return EngineJson.object();
        }
    }
}
