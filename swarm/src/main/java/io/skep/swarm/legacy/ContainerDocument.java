package io.skep.swarm.legacy;

import io.skep.plans.apply.Ownership;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.document.OwnerLabels;
import io.skep.swarm.engineapi.EngineJson;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/**
 * What a container of a legacy swarm is to be; pure.
 *
 * @param image its image
 * @param told what it is to do
 */
record ContainerDocument(String image, LegacyArguments told) {

    static final String ALWAYS = "always";

    /** The host's folder of certificates, where docker-machine has it on systems with systemd. */
    static final String BIND = "/etc/docker:/etc/docker";

    /**
     * As a spec asks for it.
     *
     * @param spec without later values
     * @param address where others reach the host
     */
    static ContainerDocument of(LegacyRole part, Entries spec, String address) {
        String host = address.contains(":") ? "[" + address + "]" : address;
        boolean manager = part == LegacyRole.MANAGER;
        String listen = manager ? text(spec, LegacySchema.LISTEN) : "";
        String port = manager
                ? listen.substring(listen.lastIndexOf(':') + 1)
                : Long.toString(Values.longOf(spec, LegacySchema.ENGINE_PORT).orElse(2376L));
        return new ContainerDocument(
                text(spec, LegacySchema.IMAGE),
                new LegacyArguments(
                        part,
                        Values.boolOf(spec, LegacySchema.EXPERIMENTAL).orElse(false),
                        manager && Values.boolOf(spec, LegacySchema.TLS).orElse(true),
                        listen,
                        manager ? text(spec, LegacySchema.STRATEGY) : "",
                        host + ":" + port,
                        Values.textsOf(spec, manager ? LegacySchema.OPTIONS : LegacySchema.JOIN_OPTIONS),
                        text(spec, LegacySchema.DISCOVERY),
                        List.of()));
    }

    private static String text(Entries spec, String name) {
        return Values.textOf(spec, name).orElse("");
    }

    /** The body of the request that makes it. */
    ObjectNode create(Ownership ownership, Address address) {
        ObjectNode document = EngineJson.object().put("Image", image);
        told.words().forEach(document.putArray("Cmd")::add);
        OwnerLabels.write(document.putObject("Labels"), ownership, address, Entries.NONE);
        ObjectNode host = EngineJson.object();
        host.putObject("RestartPolicy").put("Name", ALWAYS).put("MaximumRetryCount", 0);
        if (told.part() == LegacyRole.MANAGER) {
            String port = told.listenPort() + "/tcp";
            ObjectNode exposed = document.putObject("ExposedPorts");
            exposed.putObject("2375/tcp");
            exposed.putObject(port);
            host.putArray("Binds").add(BIND + ":ro");
            host.putObject("PortBindings")
                    .putArray(port)
                    .addObject()
                    .put("HostIp", "0.0.0.0")
                    .put("HostPort", Integer.toString(told.listenPort()));
        }
        document.set("HostConfig", host);
        return document;
    }

    /** In what one that is there is otherwise, as sentences; none where it may stay. */
    List<String> unlike(LegacyContainer there) {
        List<String> unlike = new ArrayList<>();
        if (!there.image().equals(image)) {
            unlike.add(there.name() + " is of the image " + there.image());
        }
        if (!there.told().equals(told)) {
            unlike.add(
                    there.name() + " is told " + String.join(" ", there.told().words()));
        }
        unlike.addAll(strange(there));
        return unlike;
    }

    /** What no attribute of the topology says and skep would not have made so. */
    static List<String> strange(LegacyContainer there) {
        List<String> strange = new ArrayList<>();
        if (!there.restart().equals(ALWAYS)) {
            strange.add(there.name() + " does not always start again");
        }
        there.told().unsaid().forEach(flag -> strange.add(there.name() + " is told " + flag));
        if (there.part() == LegacyRole.MANAGER) {
            if (there.told().tls() && !there.certificates()) {
                strange.add(there.name() + " has no certificates mounted");
            }
            if (!there.published().contains(there.told().listenPort())) {
                strange.add(there.name() + " has its port not published");
            }
        }
        return strange;
    }
}
