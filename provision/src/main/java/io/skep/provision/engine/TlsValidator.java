package io.skep.provision.engine;

import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.daemon.DaemonSettings;
import io.skep.provision.engine.spec.EngineSpec;
import io.skep.provision.engine.spec.ListenAddress;
import io.skep.provision.tls.SubjectAltNames;
import java.util.ArrayList;
import java.util.List;

/** Validates an engine's {@code tls} block beyond what the schema checks. */
final class TlsValidator {

    private TlsValidator() {}

    static List<String> validate(Entries spec) {
        List<String> problems = new ArrayList<>();
        if (!(spec.get(EngineSpec.TLS) instanceof Entries tls)) {
            return problems;
        }
        if (tls.get(EngineSpec.LISTEN) instanceof Value.Nothing) {
            problems.add("tls.listen is required. Set listen = \"0.0.0.0:2376\", or use one of the host's addresses");
        }
        Values.textOf(tls, EngineSpec.LISTEN)
                .filter(listen -> ListenAddress.parse(listen).isEmpty())
                .ifPresent(listen -> problems.add("tls.listen \"" + listen
                        + "\" is not valid. Use an IP address of the host with an optional port, such as"
                        + " \"10.0.0.5:2376\", or \"0.0.0.0\" for all addresses"));
        Values.textsOf(tls, EngineSpec.SANS).stream()
                .filter(name -> !SubjectAltNames.isValid(name))
                .forEach(name -> problems.add(
                        "tls.sans contains \"" + name + "\", which is neither a host name nor an IP address"));
        Values.entriesOf(spec, "options").entries().keySet().stream()
                .filter(DaemonSettings::isTlsKey)
                .forEach(option ->
                        problems.add("\"" + option + "\" in options conflicts with the tls block. Remove one of them"));
        return problems;
    }
}
