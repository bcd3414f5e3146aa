package io.skep.cli.live;

import io.skep.drivers.Driver;
import io.skep.plans.schema.Nested;
import io.skep.plans.schema.Schema;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Value.Secret;
import io.skep.plans.text.value.ValuePrinter;
import io.skep.plans.text.value.Values;
import io.skep.provision.archive.ArchiveType;
import io.skep.provision.engine.spec.EngineSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The topology of a live run: a manager, a worker and a web server on each. A sensitive value becomes a sensitive
 * variable, so it is in no file, and skep hides it as it would in the user's topology.
 */
final class LiveTopology {

    static final String MANAGER = "manager";
    static final String WORKER = "worker";
    static final List<String> HOSTS = List.of(MANAGER, WORKER);

    /** Published in host mode, which needs neither IPVS nor an open firewall to answer on the host itself. */
    static final int PORT = 18080;

    private static final String SERVER =
            "mkdir -p /tmp/www && echo \"$0\" >/tmp/www/index.html && exec httpd -f -p 8080 -h /tmp/www";

    private final Map<String, String> variables = new TreeMap<>();
    private final StringBuilder declarations = new StringBuilder();
    private final String cluster;
    private final String image;

    LiveTopology(String name, Driver driver, LiveSettings settings, String image) {
        this.image = image;
        StringBuilder text = new StringBuilder("skep {\n  name = " + ValuePrinter.quote(name) + "\n}\n");
        List<String> archives = new ArrayList<>();
        for (Entries archive : settings.archives()) {
            String label = "image_" + (archives.size() + 1);
            archives.add("archive." + label);
            text.append('\n').append(block("archive \"" + label + "\"", new ArchiveType().schema(), archive));
        }
        String body = block("driver \"" + driver.name() + "\"", driver.settings(), settings.driver())
                + block("engine", EngineSpec.SCHEMA, settings.engine())
                + (archives.isEmpty() ? "" : "depends_on = " + archives + "\n");
        for (String host : HOSTS) {
            text.append("\nhost \"%s\" {\n%s  swarm { role = \"%s\" }\n}\n".formatted(host, body.indent(2), host));
        }
        this.cluster = text + "\nswarm {}\n" + declarations;
    }

    /** Returns the environment variables that give skep the sensitive values. */
    Map<String, String> variables() {
        return Map.copyOf(variables);
    }

    /** Returns the text of the topology in which the service gives this answer. */
    String answering(String answer) {
        String command = ValuePrinter.print(Values.texts(List.of("sh", "-c", SERVER, answer)));
        return cluster + """

                service "web" {
                  image             = %s
                  mode              = "global"
                  command           = %s
                  stop_grace_period = "1s"

                  port {
                    target    = 8080
                    published = %d
                    mode      = "host"
                  }
                }
                """.formatted(ValuePrinter.quote(image), command, PORT);
    }

    /** Leaves out what the schema does not have, which is what skep itself adds to a spec. */
    private String block(String header, Schema schema, Entries values) {
        StringBuilder body = new StringBuilder();
        values.entries().forEach((name, value) -> {
            if (schema.attribute(name).isPresent() && !(value instanceof Value.Nothing)) {
                body.append(name + " = " + expression(value) + "\n");
            }
        });
        for (Nested nested : schema.blocks()) {
            Value value = opened(values.get(nested.name()));
            for (Value each : value instanceof Items(var items) ? items : List.of(value)) {
                if (opened(each) instanceof Entries inner) {
                    body.append(block(nested.name(), nested.schema(), inner));
                }
            }
        }
        return header + " {\n" + body.toString().indent(2) + "}\n";
    }

    private String expression(Value value) {
        return switch (opened(value)) {
            case Secret secret -> variable(OpaqueValues.reveal(secret));
            case Items(var items) -> items.stream().map(this::expression).collect(Collectors.joining(", ", "[", "]"));
            case Entries(var entries) ->
                entries.entrySet().stream()
                        .map(entry -> ValuePrinter.quote(entry.getKey()) + " = " + expression(entry.getValue()))
                        .collect(Collectors.joining(", ", "{", "}"));
            case Value plain -> ValuePrinter.print(plain);
        };
    }

    /** Turns a sensitive collection into a collection of sensitive values, each of which fits into a variable. */
    private static Value opened(Value value) {
        if (!(value instanceof Secret secret)) {
            return value;
        }
        Value plain = OpaqueValues.reveal(secret);
        if (plain instanceof Value.Unique(var members)) {
            plain = Values.texts(List.copyOf(members));
        }
        return plain instanceof Items || plain instanceof Entries || plain instanceof Value.Nothing
                ? OpaqueValues.mapElements(plain, element -> new Secret(element, secret.source()))
                : secret;
    }

    private String variable(Value value) {
        String name = "sensitive_" + (variables.size() + 1);
        String type = switch (value) {
            case Value.Numeric _ -> "number";
            case Value.Bool _ -> "bool";
            default -> "string";
        };
        variables.put("SKEP_VAR_" + name, value instanceof Value.Text(String text) ? text : ValuePrinter.print(value));
        declarations.append("\nvariable \"%s\" {\n  type      = %s\n  sensitive = true\n}\n".formatted(name, type));
        return "var." + name;
    }
}
