package io.skep.swarm.stack;

import io.skep.plans.core.config.EvaluatedBlock;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.secret.OutsideSecrets;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.resource.Address;
import io.skep.plans.text.SourcePosition;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.ValuePrinter;
import io.skep.plans.text.value.Values;
import io.skep.plans.topology.Beside;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A test fixture for a stack named {@code shop}: its block, its files and environment, and the resulting resources and
 * diagnostics.
 */
public final class StackFixture {

    public final InMemorySiblings files = new InMemorySiblings();
    private Entries body = Entries.NONE
            .with("compose", Values.text("compose.yaml"))
            .with("environment", Entries.NONE)
            .with("profiles", Values.texts(List.of()))
            .with("strict", Values.bool(false));
    private final Diagnostics diagnostics = new Diagnostics();
    private Address address = Address.of("stack", "shop");

    public static StackFixture of(String compose) {
        StackFixture fixture = new StackFixture();
        fixture.files.withFile("compose.yaml", compose);
        return fixture;
    }

    /** Creates a stack whose {@code web} service has the given keys. */
    public static StackFixture service(String keys) {
        return of("services:\n  web:\n    image: nginx\n    " + keys.strip().replace("\n", "\n    ") + "\n");
    }

    public StackFixture put(String attribute, Value value) {
        body = body.with(attribute, value);
        return this;
    }

    StackFixture withAddress(String newAddress) {
        address = Address.parse(newAddress);
        return this;
    }

    public List<Resource> resources() {
        return resources(files);
    }

    List<Resource> resources(Beside siblings) {
        SourceRange location = new SourceRange("main.hcl", SourcePosition.START, SourcePosition.START);
        return new StackBlock()
                        .resources(new EvaluatedBlock(
                                address, body, new TreeMap<>(), new TreeSet<>(), location, diagnostics, siblings))
                        .stream()
                        .map(resource -> resource.withSpec((Entries) withOutsideValues(resource.spec())))
                        .toList();
    }

    /** Reveals the values of env files and the shell, so that a test can compare them. Other secrets stay. */
    static Value withOutsideValues(Value value) {
        return OutsideSecrets.isOutside(value)
                ? OpaqueValues.reveal(value)
                : OpaqueValues.mapElements(value, StackFixture::withOutsideValues);
    }

    /** Returns the resources by address. */
    Map<String, Resource> byAddress() {
        Map<String, Resource> byAddress = new TreeMap<>();
        resources().forEach(resource -> byAddress.put(resource.address().toString(), resource));
        return byAddress;
    }

    /** Returns the resource at an address, which must exist. */
    public Resource resource(String address) {
        return Objects.requireNonNull(byAddress().get(address), address);
    }

    /** Returns an attribute of the {@code web} service as text, with spaces inside its braces. */
    public String webAttribute(String attribute) {
        Resource web = byAddress().get("service.shop_web");
        return web == null
                ? "(none: " + messages() + ")"
                : ValuePrinter.print(web.spec().get(attribute))
                        .replaceAll("\\{(?!})", "{ ")
                        .replaceAll("(?<!\\{)}", " }");
    }

    /** Returns the diagnostics as strings, ordered by location. */
    public List<String> messages() {
        return diagnostics.list().stream().map(Diagnostic::toString).toList();
    }

    public Diagnostics diagnostics() {
        return diagnostics;
    }
}
