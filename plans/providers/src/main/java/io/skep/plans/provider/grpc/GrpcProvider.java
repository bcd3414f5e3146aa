package io.skep.plans.provider.grpc;

import com.google.protobuf.ByteString;
import io.skep.plans.apply.ApplyContext;
import io.skep.plans.hcl.codec.JsonEncoder;
import io.skep.plans.provider.object.ConfigValues;
import io.skep.plans.provider.protocol.ProviderClient;
import io.skep.plans.provider.protocol.ProviderClient.Reply;
import io.skep.plans.provider.protocol.ProviderLauncher.Program;
import io.skep.plans.provider.protocol.ProviderSchema.FunctionSchema;
import io.skep.plans.provider.protocol.ProviderSchema.TypeSchema;
import io.skep.plans.provider.protocol.ValueSchema;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Nothing;
import io.skep.plans.text.value.Values;
import java.io.UncheckedIOException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.msgpack.core.MessagePackException;

/** The provider calls, as messages. The comments give the names that the protocol has for the field numbers. */
record GrpcProvider(Program program, PluginSchema schema, PluginChannel channel) implements ProviderClient {
    /** Providers compare this with the first version of Terraform that has a feature. */
    private static final String TERRAFORM_VERSION = "1.11.0";

    private static final ProtoMessage CAPABILITIES = ProtoMessage.EMPTY.with(/* write_only_attributes_allowed */ 2, 1);

    /** The parts of {@link Reply#identity}, which the state stores. */
    private static final String VERSION = "version";

    private static final String ATTRIBUTES = "attributes";

    /** Where a response has its parts. 0 stands for none. */
    private record Layout(int value, int privateData, int diagnostics, int replacePaths, int legacy) {
        static Layout of(int value, int privateData, int diagnostics) {
            return new Layout(value, privateData, diagnostics, 0, 0);
        }
    }

    @Override
    public Reply configure(Value config) throws RemoteException, InterruptedException {
        ValueSchema block = schema.configuration();
        ProtoMessage encoded = encode(block, config);
        Reply checked = reply(
                block,
                channel.call(
                        "PrepareProviderConfig",
                        "ValidateProviderConfig",
                        ProtoMessage.EMPTY.with(/* config */ 1, encoded)),
                Layout.of(0, 0, 2));
        if (!checked.errors().isEmpty()) {
            return checked;
        }
        ProtoMessage request = ProtoMessage.EMPTY
                .with(1, TERRAFORM_VERSION)
                .with(/* config */ 2, encoded)
                .with(3, CAPABILITIES);
        Reply configured = reply(block, channel.call("Configure", "ConfigureProvider", request), Layout.of(0, 0, 1));
        return new Reply(
                Value.NOTHING,
                "",
                List.of(),
                false,
                configured.errors(),
                Stream.concat(checked.warnings().stream(), configured.warnings().stream())
                        .distinct()
                        .toList());
    }

    @Override
    public Reply validate(TypeSchema type, boolean data, Value config) throws RemoteException, InterruptedException {
        ProtoMessage request = request(type, config);
        return reply(
                type.block(),
                data
                        ? channel.call("ValidateDataSourceConfig", "ValidateDataResourceConfig", request)
                        : channel.call(
                                "ValidateResourceTypeConfig", "ValidateResourceConfig", request.with(3, CAPABILITIES)),
                Layout.of(0, 0, 1));
    }

    @Override
    public Reply upgrade(TypeSchema type, long schemaVersion, Value stored)
            throws RemoteException, InterruptedException {
        ProtoMessage request = request(type).with(2, schemaVersion).with(/* raw_state */ 3, raw(stored));
        return reply(type.block(), channel.call("UpgradeResourceState", request), Layout.of(1, 0, 2));
    }

    @Override
    public Reply move(
            TypeSchema type,
            String source,
            String sourceType,
            long schemaVersion,
            Value stored,
            String privateData,
            Value identity)
            throws RemoteException, InterruptedException {
        if (!schema.movesState()) {
            return ProviderClient.super.move(type, source, sourceType, schemaVersion, stored, privateData, identity);
        }
        ProtoMessage request = ProtoMessage.EMPTY
                .with(/* source_provider_address */ 1, source)
                .with(2, sourceType)
                .with(3, schemaVersion)
                .with(/* source_state */ 4, raw(stored))
                .with(/* target_type_name */ 5, type.name())
                .with(6, bytes(privateData));
        if (identity instanceof Entries known) {
            request = request.with(/* source_identity */ 7, raw(known.get(ATTRIBUTES)))
                    .with(8, versionOf(known));
        }
        return reply(type, channel.call("MoveResourceState", request), Layout.of(1, 3, 2), /* target_identity */ 4);
    }

    @Override
    public Reply read(TypeSchema type, Value object, String privateData, Value identity)
            throws RemoteException, InterruptedException {
        ProtoMessage request = request(type, object).with(3, bytes(privateData)).with(5, CAPABILITIES);
        return reply(
                type,
                channel.call("ReadResource", withIdentity(request, /* current_identity */ 6, type, identity)),
                Layout.of(1, 3, 2),
                /* new_identity */ 5);
    }

    @Override
    public Reply readData(TypeSchema type, Value config) throws RemoteException, InterruptedException {
        return reply(
                type.block(),
                channel.call("ReadDataSource", request(type, config).with(4, CAPABILITIES)),
                Layout.of(1, 0, 2));
    }

    @Override
    public Reply importObject(TypeSchema type, String id) throws RemoteException, InterruptedException {
        return importWith(type, request(type).with(2, id));
    }

    @Override
    public Reply importByIdentity(TypeSchema type, Value attributes) throws RemoteException, InterruptedException {
        Optional<ValueSchema> block = schema.identity(type.name()).map(TypeSchema::block);
        if (block.isEmpty()) {
            return ProviderClient.super.importByIdentity(type, attributes);
        }
        Value converted = ConfigValues.convert(block.get(), attributes, "identity");
        return importWith(type, request(type).with(/* identity */ 4, identityData(block.get(), converted)));
    }

    private Reply importWith(TypeSchema type, ProtoMessage request) throws RemoteException, InterruptedException {
        ProtoMessage response = channel.call("ImportResourceState", request.with(3, CAPABILITIES));
        Reply outcome = reply(type.block(), response, Layout.of(0, 0, 2));
        List<ProtoMessage> imported = response.messages(/* imported_resources */ 1).stream()
                .filter(resource -> resource.text(1).equals(type.name()))
                .toList();
        if (imported.size() > 1) {
            throw new RemoteException("the ID names " + imported.size() + " objects, and a resource holds one", false);
        }
        return imported.isEmpty() || !outcome.errors().isEmpty()
                ? outcome
                : reply(type, imported.getFirst(), Layout.of(2, 3, 0), /* identity */ 4);
    }

    @Override
    public Reply plan(TypeSchema type, Value prior, Value proposed, Value config, String privateData, Value identity)
            throws RemoteException, InterruptedException {
        if (proposed instanceof Nothing && !schema.plansDestroy()) {
            return new Reply(Value.NOTHING, privateData, identity, List.of(), false, List.of(), List.of());
        }
        ProtoMessage request = request(type, prior, proposed, config)
                .with(5, bytes(privateData))
                .with(7, CAPABILITIES);
        return reply(
                type,
                channel.call("PlanResourceChange", withIdentity(request, /* prior_identity */ 8, type, identity)),
                new Layout(1, 3, 4, 2, 5),
                /* planned_identity */ 7);
    }

    @Override
    public Reply apply(ApplyContext context, TypeSchema type, Value prior, Reply planned, Value config)
            throws RemoteException, InterruptedException {
        ProtoMessage request = request(type, prior, planned.value(), config).with(5, bytes(planned.privateData()));
        ProtoMessage response = channel.change(
                "ApplyResourceChange",
                withIdentity(request, /* planned_identity */ 7, type, planned.identity()),
                context::progress);
        try {
            return reply(type, response, new Layout(1, 2, 3, 0, 4), /* new_identity */ 5);
        } catch (RemoteException e) {
            throw RemoteException.outcomeUnknown(String.valueOf(e.getMessage()), e);
        }
    }

    @Override
    public Reply call(FunctionSchema function, List<Value> arguments) throws RemoteException, InterruptedException {
        ProtoMessage request = ProtoMessage.EMPTY.with(1, function.name());
        for (int index = 0; index < arguments.size(); index++) {
            request = request.with(
                    /* arguments */ 2, encode(function.parameter(index).type(), arguments.get(index)));
        }
        ProtoMessage response = channel.call("CallFunction", request);
        return response.has(/* error */ 2)
                ? Reply.failure(oneLine(program, response.message(2).text(/* text */ 1)))
                : reply(function.result(), response, Layout.of(1, 0, 0));
    }

    @Override
    public boolean isResponsive() {
        return channel.isResponsive();
    }

    @Override
    public boolean wasStopped() {
        return channel.wasStopped();
    }

    /** Every request about a type starts with its name, followed by its values. */
    private ProtoMessage request(TypeSchema type, Value... values) {
        ProtoMessage request = ProtoMessage.EMPTY.with(1, type.name());
        for (int index = 0; index < values.length; index++) {
            request = request.with(index + 2, encode(type.block(), values[index]));
        }
        return request;
    }

    private ProtoMessage encode(ValueSchema block, Value value) {
        return new MsgpackValues(program.onSensitive()).encode(block, value);
    }

    private static ProtoMessage raw(Value stored) {
        return ProtoMessage.EMPTY.with(/* json */ 1, JsonEncoder.encode(stored));
    }

    private ProtoMessage identityData(ValueSchema block, Value attributes) {
        return ProtoMessage.EMPTY.with(/* identity_data */ 1, encode(block, attributes));
    }

    private static long versionOf(Entries identity) {
        return Values.longOf(identity, VERSION).orElseThrow();
    }

    /** Adds an identity, which the provider first upgrades if it is old. One that is too new is left out: a read sets it again. */
    private ProtoMessage withIdentity(ProtoMessage request, int field, TypeSchema type, Value identity)
            throws RemoteException, InterruptedException {
        TypeSchema current = schema.identity(type.name()).orElse(null);
        if (current == null || !(identity instanceof Entries stored) || versionOf(stored) > current.version()) {
            return request;
        }
        if (versionOf(stored) == current.version()) {
            return request.with(field, identityData(current.block(), stored.get(ATTRIBUTES)));
        }
        ProtoMessage response = channel.call(
                "UpgradeResourceIdentity",
                request(type).with(2, versionOf(stored)).with(/* raw_identity */ 3, raw(stored.get(ATTRIBUTES))));
        reply(current.block(), response, Layout.of(0, 0, 2)).orThrow();
        return request.with(field, response.message(/* upgraded_identity */ 1));
    }

    private static ByteString bytes(String base64) {
        return ByteString.copyFrom(Base64.getDecoder().decode(base64));
    }

    /** Reads a response that has an identity in the given field. */
    private Reply reply(TypeSchema type, ProtoMessage response, Layout layout, int identityField)
            throws RemoteException {
        Reply reply = reply(type.block(), response, layout);
        TypeSchema identity = schema.identity(type.name()).orElse(null);
        return identity != null
                        && reply(identity.block(), response.message(identityField), Layout.of(1, 0, 0))
                                        .value()
                                instanceof Entries attributes
                ? reply.withIdentity(
                        Entries.of(Map.of(VERSION, Values.number(identity.version()), ATTRIBUTES, attributes)))
                : reply;
    }

    private Reply reply(ValueSchema block, ProtoMessage response, Layout layout) throws RemoteException {
        try {
            return new Reply(
                    new MsgpackValues(program.onSensitive()).decode(block, response.message(layout.value())),
                    Base64.getEncoder()
                            .encodeToString(response.bytes(layout.privateData()).toByteArray()),
                    response.messages(layout.replacePaths()).stream()
                            .map(GrpcProvider::keys)
                            .toList(),
                    response.flag(layout.legacy()),
                    messages(program, response.messages(layout.diagnostics()), false),
                    messages(program, response.messages(layout.diagnostics()), true));
        } catch (UncheckedIOException | MessagePackException | NumberFormatException e) {
            throw new RemoteException(
                    "the answer of the provider " + program.name() + " cannot be read: "
                            + program.redact().apply(String.valueOf(e.getMessage())),
                    false,
                    e);
        }
    }

    /** Returns the warnings or the errors among diagnostics, each on one line and without a final period. */
    static List<String> messages(Program program, List<ProtoMessage> diagnostics, boolean warnings) {
        return diagnostics.stream()
                .filter(diagnostic -> (diagnostic.number(/* severity */ 1) == 2) == warnings)
                .map(diagnostic -> Stream.of(
                                String.join(".", keys(diagnostic.message(/* attribute */ 4))),
                                diagnostic.text(/* summary */ 2),
                                diagnostic.text(/* detail */ 3))
                        .map(part -> oneLine(program, part))
                        .filter(part -> !part.isEmpty())
                        .distinct()
                        .collect(Collectors.joining(": ")))
                .toList();
    }

    private static String oneLine(Program program, String text) {
        return program.redact().apply(text).strip().replaceAll("\\s+", " ").replaceFirst("\\.$", "");
    }

    private static List<String> keys(ProtoMessage path) {
        return path.messages(/* steps */ 1).stream()
                .map(step -> step.has(/* element_key_int */ 3)
                        ? Long.toString(step.number(3))
                        : step.text(/* attribute_name */ 1) + step.text(/* element_key_string */ 2))
                .toList();
    }
}
