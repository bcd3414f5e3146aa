package io.skep.cli.scenarios.fields;

import io.skep.cli.scenarios.cluster.AdoptTest;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Nested;
import io.skep.plans.schema.Type;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Generates HCL that sets one schema field to either of two sample values.
 *
 * @param enclosingBlocks the blocks that enclose the field, outermost first
 */
record FieldSample(String kind, List<Nested> enclosingBlocks, Attribute attribute) {

    private static final List<String> PING_URLS =
            List.of("sensitive(file(\"one.url\"))", "sensitive(file(\"two.url\"))");

    /** Sample values for fields whose values cannot be derived from their type. */
    private static final Map<String, List<String>> CUSTOM_VALUES = Map.ofEntries(
            Map.entry("config_network.aux_addresses", List.of("{ a = \"10.79.0.5\" }", "{ a = \"10.79.0.6\" }")),
            Map.entry("config_network.pool.aux_addresses", List.of("{ a = \"10.80.0.5\" }", "{ a = \"10.80.0.6\" }")),
            Map.entry("service.hosts", List.of("[\"db:10.0.0.5\"]", "[\"db:10.0.0.6\", \"six:fe80::1\"]")),
            Map.entry("service.ulimits", List.of("{ nofile = \"1024:2048\" }", "{ nofile = 1024, nproc = \"5:5\" }")),
            Map.entry("service.platforms", List.of("[\"linux/amd64\"]", "[\"linux/amd64\", \"linux/arm64\"]")),
            Map.entry("service.secret.mode", List.of("\"0400\"", "\"440\"")),
            Map.entry("service.config.mode", List.of("\"0400\"", "\"440\"")),
            Map.entry("service.mount.tmpfs.mode", List.of("\"1777\"", "\"0700\"")),
            Map.entry("service.mount.tmpfs.options", List.of("[\"exec\"]", "[\"noexec\"]")),
            Map.entry("service.schedule", List.of("\"0 0 29 2 *\"", "\"5 0 29 2 *\"")),
            Map.entry(
                    "service.time_zone",
                    List.of(
                            "\"Europe/Berlin\"\nschedule = \"0 0 29 2 *\"\nmode = \"replicated-job\"",
                            "\"UTC\"\nschedule = \"0 0 29 2 *\"\nmode = \"replicated-job\"")),
            Map.entry("service.ping.success", PING_URLS),
            Map.entry("service.ping.failure", PING_URLS),
            Map.entry("volume.backup.ping.success", PING_URLS),
            Map.entry("volume.backup.ping.failure", PING_URLS),
            Map.entry("volume.backup.drill.ping.success", PING_URLS),
            Map.entry("volume.backup.drill.ping.failure", PING_URLS),
            Map.entry("service.registry_auth", List.of("false", "true")),
            Map.entry("service.constraints", List.of("[\"node.role==manager\"]", "[\"node.role==worker\"]")),
            Map.entry("image.platform", List.of("\"linux/amd64\"", "\"linux/amd64/v2\"")),
            Map.entry(
                    "image.secrets",
                    List.of(
                            "{ a = sensitive(file(\"alpha/Dockerfile\")) }",
                            "{ b = sensitive(file(\"beta/Dockerfile\")) }")),
            Map.entry("image.context", List.of("\"alpha\"", "\"beta\"")),
            Map.entry("image.dockerfile", List.of("\"../alpha/Dockerfile\"", "\"../beta/Dockerfile\"")),
            Map.entry("image.build_host", List.of("host.one", "host.two")),
            Map.entry("image.preload", List.of("[\"alpha.tar\"]", "[\"alpha.tar\", \"beta.tar\"]")),
            Map.entry("config.base64", List.of("\"aGVsbG8=\"", "\"YnllIQ==\"")),
            Map.entry("secret.value", List.of("sensitive(file(\"one.pem\"))", "sensitive(file(\"two.pem\"))")),
            Map.entry(
                    "secret.base64",
                    List.of("sensitive(filebase64(\"one.pem\"))", "sensitive(filebase64(\"two.pem\"))")),
            Map.entry("config_network.hosts", List.of("[host.one]", "[host.two]")),
            Map.entry("config_network.subnet", List.of("\"10.70.0.0/24\"", "\"10.71.0.0/24\"")),
            Map.entry("config_network.gateway", List.of("\"10.72.0.5\"", "\"10.72.0.6\"")),
            Map.entry("config_network.ip_range", List.of("\"10.73.0.0/25\"", "\"10.73.0.128/25\"")),
            Map.entry("config_network.pool.subnet", List.of("\"10.74.0.0/24\"", "\"10.75.0.0/24\"")),
            Map.entry("config_network.pool.gateway", List.of("\"10.76.0.5\"", "\"10.76.0.6\"")),
            Map.entry("config_network.pool.ip_range", List.of("\"10.77.0.0/25\"", "\"10.77.0.128/25\"")),
            Map.entry("config_network.ipv6", List.of("true\npool {\nsubnet = \"fd00:78::/64\"\n}", "false")),
            Map.entry("network.config_from", List.of("config_network.alpha.name", "config_network.beta.name")),
            Map.entry("network.ipam_driver", List.of("\"pools:1\"", "\"pools:2\"")),
            Map.entry("network.mtu", List.of("1400", "1450")),
            Map.entry("network.subnet", List.of("\"10.50.0.0/24\"", "\"10.51.0.0/24\"")),
            Map.entry("network.gateway", List.of("\"10.52.0.5\"", "\"10.52.0.6\"")),
            Map.entry("network.ip_range", List.of("\"10.53.0.0/25\"", "\"10.53.0.128/25\"")),
            Map.entry("network.pool.subnet", List.of("\"10.54.0.0/24\"", "\"10.55.0.0/24\"")),
            Map.entry("network.pool.gateway", List.of("\"10.56.0.5\"", "\"10.56.0.6\"")),
            Map.entry("network.pool.ip_range", List.of("\"10.57.0.0/25\"", "\"10.57.0.128/25\"")),
            // The value is followed by the block it requires, so that the block is absent in the other phases.
            Map.entry("network.ipv6", List.of("true\npool {\nsubnet = \"fd00:58::/64\"\n}", "false")),
            // A volume cannot be renamed, so this only spells out the default.
            Map.entry("volume.name", List.of("\"try-name\"")),
            Map.entry("volume.owner", List.of("\"1000:1000\"", "\"70\"")),
            Map.entry("volume.mode", List.of("\"0750\"", "\"0777\"")),
            Map.entry("volume.host", List.of("host.one", "host.two")),
            Map.entry("volume.backup.repository", List.of("\"/alpha\"", "\"/beta\"")),
            Map.entry(
                    "volume.backup.password", List.of("sensitive(file(\"one.pem\"))", "sensitive(file(\"two.pem\"))")),
            Map.entry(
                    "volume.backup.environment", List.of("{ A = \"" + CanaryField.CANARY + "\" }", "{ B = \"it's\" }")),
            Map.entry("volume.backup.schedule", List.of("\"0 3 * * *\"", "\"@hourly\"")),
            Map.entry("volume.backup.drill.schedule", List.of("\"0 4 * * 0\"", "\"@daily\"")),
            Map.entry("volume.backup.time_zone", List.of("\"Europe/Berlin\"", "\"Asia/Tokyo\"")),
            Map.entry("volume.backup.keep", List.of("{ daily = 7 }", "{ last = 2, weekly = 4 }")),
            Map.entry(
                    "volume.backup.service",
                    List.of("\"alpha\"\ncommand = [\"sync\"]", "\"beta\"\ncommand = [\"sync\"]")),
            Map.entry(
                    "volume.backup.load",
                    List.of("[\"alpha\"]\ncommand = [\"sync\"]", "[\"beta\"]\ncommand = [\"sync\"]")),
            Map.entry("swarm.admit", List.of("[\"192.0.2.1\"]", "[\"192.0.2.2\"]")),
            Map.entry("swarm.upgrade.canary", List.of("[\"one\"]", "[\"two\"]")),
            Map.entry("swarm.cert_expiry", List.of("\"2h\"", "\"3h\"")),
            Map.entry("swarm.default_addr_pool", List.of("[\"10.60.0.0/16\"]", "[\"10.61.0.0/16\"]")),
            Map.entry("swarm.subnet_size", List.of("26", "27")),
            Map.entry("swarm.data_path_port", List.of("7777", "7778")),
            Map.entry("swarm.external_ca.url", List.of("\"https://one.example.org\"", "\"https://two.example.org\"")),
            Map.entry("swarm.external_ca.protocol", List.of("\"cfssl\"")),
            Map.entry(
                    "swarm.ca.certificate",
                    List.of(
                            "file(\"one.pem\")\nkey = sensitive(file(\"one.key\"))",
                            "file(\"two.pem\")\nkey = sensitive(file(\"two.key\"))")),
            Map.entry(
                    "swarm.ca.key",
                    List.of(
                            "sensitive(file(\"one.key\"))\ncertificate = file(\"one.pem\")",
                            "sensitive(file(\"two.key\"))\ncertificate = file(\"two.pem\")")),
            Map.entry("swarm.external_ca.ca_certificate", List.of("file(\"one.pem\")", "file(\"two.pem\")")),
            Map.entry("swarm.snapshot_interval", List.of("5000", "6000")),
            Map.entry("swarm.election_tick", List.of("11", "12")),
            Map.entry("service.image", List.of("\"web:2\"", "\"web:3\"")),
            Map.entry("service.resolve_image", List.of("\"never\"", "\"changed\"")),
            Map.entry("service.dns.servers", List.of("[\"10.0.0.53\"]", "[\"10.0.0.53\", \"10.0.0.54\"]")),
            Map.entry("service.mount.target", List.of("\"/alpha\"", "\"/beta\"")),
            Map.entry("service.mount.type", List.of("\"tmpfs\"", "\"volume\"")),
            Map.entry("service.update.max_failure_ratio", List.of("0.1", "0.3")),
            Map.entry("service.rollback.max_failure_ratio", List.of("0.1", "0.3")),
            Map.entry("network.driver", List.of("\"macvlan\"", "\"bridge\"")),
            Map.entry(
                    "legacy_swarm.discovery", List.of("\"nodes://10.9.9.8:2376\"", "\"consul://10.9.9.8:8500/swarm\"")),
            Map.entry("legacy_swarm.listen", List.of("\"tcp://0.0.0.0:4376\"", "\"tcp://127.0.0.1:4377\"")),
            Map.entry("legacy_swarm.options", List.of("[\"heartbeat=30s\"]", "[\"replication\", \"heartbeat=30s\"]")),
            Map.entry("legacy_swarm.advertise_addr", List.of("\"eth0\"", "\"0.0.0.0/0\"")),
            Map.entry("node.advertise_addr", List.of("\"eth0\"", "\"0.0.0.0/0\"")),
            Map.entry("node.data_path_addr", List.of("\"eth0\"", "\"0.0.0.0/0\"")),
            Map.entry("node.listen_addr", List.of("\"eth0:2377\"", "\"0.0.0.0:2377\"")));

    /** Attributes that a field requires in the resource body. */
    private static final Map<String, String> REQUIRED_IN_BODY = Map.of(
            "service.schedule",
            "mode = \"replicated-job\"",
            "service.max_concurrent",
            "mode = \"replicated-job\"",
            "config_network.aux_addresses",
            "subnet = \"10.79.0.0/24\"",
            "config_network.gateway",
            "subnet = \"10.72.0.0/24\"",
            "config_network.ip_range",
            "subnet = \"10.73.0.0/24\"",
            "service.replicas",
            "args = [\"sleep\", \"9999\"]\nstop_signal = \"SIGKILL\"",
            "network.config_from",
            "driver = \"macvlan\"",
            "network.gateway",
            "subnet = \"10.52.0.0/24\"",
            "network.ip_range",
            "subnet = \"10.53.0.0/24\"",
            "swarm.rotate.unlock_key",
            "autolock = true");

    /** Attributes that a field requires in its own nested block. */
    private static final Map<String, String> REQUIRED_IN_BLOCK = Map.of(
            "config_network.pool.aux_addresses",
            "subnet = \"10.80.0.0/24\"\n",
            "config_network.pool.gateway",
            "subnet = \"10.76.0.0/24\"\n",
            "config_network.pool.ip_range",
            "subnet = \"10.77.0.0/24\"\n",
            "network.pool.gateway",
            "subnet = \"10.56.0.0/24\"\n",
            "network.pool.ip_range",
            "subnet = \"10.57.0.0/24\"\n",
            "swarm.ca.key",
            "",
            "secret.driver.options",
            "name = \"vault\"\n");

    /** Fields that replace the attributes that the resource normally sets. */
    private static final Set<String> REPLACES_DEFAULTS =
            Set.of("config.base64", "secret.base64", "secret.driver.name", "secret.driver.options");

    /** Fields that only control how skep works, so changing them does not change the resource. */
    private static final Set<String> CAUSES_NO_CHANGE = Set.of(
            "service.wait",
            "volume.name",
            "swarm.restrict_ports",
            "swarm.encrypt_data_path",
            "swarm.admit",
            "swarm.log.driver",
            "swarm.log.options",
            "swarm.upgrade.batch",
            "swarm.upgrade.canary",
            "swarm.upgrade.observe",
            "swarm.upgrade.surge");

    /** Fields that apply only to imported resources and cannot be used to create one. {@link AdoptTest} covers them. */
    static final Set<String> IMPORT_ONLY = Set.of("secret.unknown");

    /** Returns the sample for a field, or empty if the field cannot be used to create a resource. */
    static Optional<FieldSample> of(String kind, List<Nested> enclosingBlocks, Attribute attribute) {
        FieldSample sample = new FieldSample(kind, List.copyOf(enclosingBlocks), attribute);
        return IMPORT_ONLY.contains(sample.key()) ? Optional.empty() : Optional.of(sample);
    }

    /** Returns whether changing the value changes the resource. */
    boolean causesChange() {
        return !CAUSES_NO_CHANGE.contains(key());
    }

    /** Returns the key of every field that the tables above mention. */
    static Set<String> referencedKeys() {
        TreeSet<String> keys = new TreeSet<>(CUSTOM_VALUES.keySet());
        List.of(REQUIRED_IN_BODY.keySet(), REQUIRED_IN_BLOCK.keySet(), REPLACES_DEFAULTS, CAUSES_NO_CHANGE, IMPORT_ONLY)
                .forEach(keys::addAll);
        return keys;
    }

    /** Returns the field's key for messages and for the tables above, such as {@code network.pool.gateway}. */
    String key() {
        return keyOf(enclosingBlocks, attribute);
    }

    private String keyOf(List<Nested> blocks, Attribute each) {
        String key = kind + "."
                + blocks.stream().map(block -> block.name() + ".").collect(Collectors.joining()) + each.name();
        // These blocks of a host are resources of their own.
        return key.replace("host.swarm.", "node.").replace("host.legacy_swarm.", "legacy_swarm.");
    }

    /** Returns whether the field's sample comes from a table, because not every value of its type is valid. */
    boolean hasCustomValue() {
        return CUSTOM_VALUES.containsKey(key());
    }

    /** Returns the field's first sample, followed by the lines that it requires. */
    String value() {
        return sampleValue(key(), attribute, 0);
    }

    private static String sampleValue(String key, Attribute attribute, int variant) {
        List<String> custom = CUSTOM_VALUES.getOrDefault(key, List.of());
        return custom.isEmpty()
                ? valueForType(key, attribute.type(), variant)
                : custom.get(Math.min(variant, custom.size() - 1));
    }

    /** Returns the name of the resource that exercises this field. */
    String name() {
        return "try-" + enclosingBlocks.stream().map(each -> each.name() + "-").collect(Collectors.joining())
                + attribute.name();
    }

    /** Returns the address of the resource that the field belongs to. */
    String address() {
        return (key().startsWith("volume.backup.") ? "backup" : kind) + "." + name();
    }

    /** Returns a resource block with the field as it is in the given lifecycle phase. */
    String block(String phase, Map<String, String> defaults) {
        return kind + " \"" + name() + "\" {\n" + body(phase, defaults) + "}\n";
    }

    /** Returns the body of that resource block. */
    String body(String phase, Map<String, String> defaults) {
        boolean isSet = phase.equals("set") || phase.equals("changed");
        return body(
                isSet ? Optional.of(sampleValue(key(), attribute, phase.equals("set") ? 0 : 1)) : Optional.empty(),
                defaults);
    }

    /** Returns the body of a block in which the field has the given expression, or is absent. */
    String body(Optional<String> expression, Map<String, String> defaults) {
        TreeMap<String, String> lines = new TreeMap<>(defaults);
        if (key().matches("volume\\.(host|name|owner|mode|backup\\..*)")) {
            // These fields are those of a local volume.
            lines.remove("driver");
            lines.put("host", key().equals("volume.host") ? "host.two" : "host.one");
        }
        if (key().startsWith("service.ping.")) {
            lines.put("mode", "\"replicated-job\"");
            lines.put("schedule", "\"0 0 29 2 *\"");
        }
        StringBuilder nestedBlocks = new StringBuilder();
        if (expression.isPresent()) {
            String value = expression.get();
            if (REPLACES_DEFAULTS.contains(key())) {
                lines.clear();
            }
            if (key().equals("service.mode") && value.contains("global")) {
                lines.remove("replicas");
            }
            if (enclosingBlocks.isEmpty()) {
                lines.put(attribute.name(), value);
            } else {
                enclosingBlocks.forEach(
                        each -> nestedBlocks.append(each.name()).append(" {\n").append(requiredSiblings(each)));
                nestedBlocks
                        .append(attribute.name())
                        .append(" = ")
                        .append(value)
                        .append('\n');
                nestedBlocks.append("}\n".repeat(enclosingBlocks.size()));
            }
        }
        String body = lines.entrySet().stream()
                .map(line -> line.getKey() + " = " + line.getValue() + "\n")
                .collect(Collectors.joining());
        return body + REQUIRED_IN_BODY.getOrDefault(key(), "") + "\n" + nestedBlocks;
    }

    private String requiredSiblings(Nested block) {
        String custom = REQUIRED_IN_BLOCK.get(key());
        if (custom != null) {
            return custom;
        }
        List<Nested> path = enclosingBlocks.subList(0, enclosingBlocks.indexOf(block) + 1);
        return block.schema().attributes().stream()
                .filter(each -> each.required() && !each.equals(attribute))
                .map(each -> each.name() + " = " + sampleValue(keyOf(path, each), each, 0) + "\n")
                .collect(Collectors.joining());
    }

    static String valueForType(String key, Type type, int variant) {
        return switch (type) {
            case Type.Text _ -> variant == 0 ? "\"alpha\"" : "\"beta\"";
            case Type.Number _ -> Integer.toString(2 + variant);
            case Type.Bool _ -> Boolean.toString(variant == 0);
            case Type.OneOf(List<String> choices) -> "\"" + choices.get(choices.size() - 1 - variant) + "\"";
            case Type.Form(String _, String expected) ->
                throw new IllegalArgumentException(
                        key + " must be " + expected + " and needs an entry in CUSTOM_VALUES");
            case Type.Duration _ -> "\"" + (7 + variant) + "s\"";
            case Type.Size _ -> "\"" + (64 + variant) + "m\"";
            case Type.Reference(String kind) -> kind + "." + (variant == 0 ? "alpha" : "beta");
            case Type.ListOf(Type element, boolean _) ->
                variant == 0
                        ? "[" + valueForType(key, element, 0) + "]"
                        : "[" + valueForType(key, element, 1) + ", " + valueForType(key, element, 0) + "]";
            case Type.MapOf(Type element, boolean _) ->
                variant == 0
                        ? "{ a = " + valueForType(key, element, 0) + " }"
                        : "{ a = " + valueForType(key, element, 1) + ", b = " + valueForType(key, element, 0) + " }";
            case Type.Anything _ -> "\"anything\"";
        };
    }
}
