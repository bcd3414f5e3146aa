package io.skep.cli.ui.watch;

import io.skep.cli.context.LoadedTopology;
import io.skep.cli.session.CommandSession;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.runtime.DeferredValues;
import io.skep.plans.core.runtime.Redactor;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.regex.Pattern;

/**
 * The sensitive values of every version of the topology that was read, and whatever looks like a swarm's join token or
 * unlock key. Thread-safe.
 */
public final class KnownSecrets {

    private static final Pattern SWARM_CREDENTIAL = Pattern.compile("SWM(?:TKN|KEY)-[\\w+/=-]+");

    private final Redactor redactor = new Redactor();

    void learn(CommandSession session, LoadedTopology loaded) {
        Topology topology = loaded.topology().orElseThrow();
        DeferredValues values = new DeferredValues(loaded.resolver(), _ -> Entries.NONE);
        session.sensitiveVariables(topology).values().forEach(redactor::register);
        topology.outputs().values().forEach(output -> redactor.registerSecretsIn(output, values));
        topology.resources().forEach((address, resource) -> {
            redactor.registerSecretsIn(resource.spec(), values);
            if (address.kind().equals("secret")) {
                learnEncoded(Values.revealed(resource.spec().get("base64")));
            }
        });
    }

    /** A task reads a secret's decoded content, so that is what it may print. */
    private void learnEncoded(Value encoded) {
        redactor.register(encoded);
        if (encoded instanceof Value.Text(String text)) {
            redactor.register(Values.text(new String(Base64.getMimeDecoder().decode(text), StandardCharsets.UTF_8)));
        }
    }

    /** Returns the text with every secret replaced by a placeholder. */
    public String redact(String text) {
        return SWARM_CREDENTIAL.matcher(redactor.redact(text)).replaceAll("(sensitive value)");
    }
}
