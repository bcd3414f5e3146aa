package io.skep.cli.context;

import io.skep.plans.core.config.Topology;
import io.skep.plans.core.model.ValueResolver;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.runtime.DeferredValues;
import io.skep.plans.core.runtime.Redactor;
import io.skep.plans.hcl.eval.SensitiveValues;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Secret;
import io.skep.plans.text.value.Value.Text;
import io.skep.plans.text.value.Values;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Tells a run's {@link Redactor} the secrets of a topology or a saved plan, as soon as it has been read. */
record TopologySecrets(CommandContext context) {
    /** Local hooks and builds inherit skep's environment, which holds the credentials of clouds and backends. */
    private static final Pattern CREDENTIAL_VARIABLE =
            Pattern.compile("(?!SKEP_VAR_).*(?:TOKEN|SECRET|SECRET_ACCESS_KEY|PASSWORD|PASSPHRASE)");

    void learn(SensitiveValues seen, Optional<Topology> topology) {
        Redactor redactor = context.redactor();
        seen.disclosed().stream().flatMap(OpaqueValues::texts).forEach(redactor::disclose);
        topology.ifPresent(found -> disclose(found.name(), found.resources().keySet()));
        seen.secrets().forEach(redactor::register);
        topology.ifPresent(found -> found.resources().values().forEach(resource -> learn(resource.spec())));
        learnEnvironment();
    }

    /** Throws a {@code UserError} if the plan needs a sensitive value that is not available. */
    void learn(Plan plan, Collection<Value> variables, ValueResolver resolver) {
        disclose(plan.topology(), plan.desired().keySet());
        variables.forEach(context.redactor()::register);
        DeferredValues values = new DeferredValues(resolver, _ -> Entries.NONE);
        plan.desired().values().forEach(resource -> learn((Entries) values.unmask(resource.spec())));
        learnEnvironment();
    }

    private void disclose(String topologyName, Set<Address> addresses) {
        context.redactor().disclose(topologyName);
        addresses.forEach(address -> context.redactor().disclose(address.toString()));
    }

    private void learn(Entries spec) {
        context.redactor().registerSecretsIn(spec);
        // A task reads the decoded content, so that is what it may print.
        if (spec.get("base64") instanceof Secret(Text(String encoded), var _)) {
            context.redactor()
                    .register(Values.text(new String(Base64.getMimeDecoder().decode(encoded), StandardCharsets.UTF_8)));
        }
    }

    private void learnEnvironment() {
        context.environment().forEach((name, value) -> {
            if (CREDENTIAL_VARIABLE.matcher(name).matches()) {
                context.redactor().registerSuspect(value.strip());
            }
        });
    }
}
