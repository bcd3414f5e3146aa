package io.skep.plans.provider;

import io.skep.plans.failure.UserError;
import io.skep.plans.hcl.codec.OperandException;
import io.skep.plans.provider.object.ConfigValues;
import io.skep.plans.provider.object.ObjectView;
import io.skep.plans.provider.protocol.ProviderClient.Reply;
import io.skep.plans.provider.protocol.ProviderSchema.FunctionSchema;
import io.skep.plans.provider.protocol.Providers;
import io.skep.plans.provider.protocol.ValueSchema;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.eval.function.Function;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** One function of a provider, as expressions call it. */
record ProviderFunction(Providers providers, String source, FunctionSchema schema) {
    private static final String RESULT = "result";

    Function toFunction() {
        return Function.external(
                schema.name(),
                schema.parameters().stream().map(FunctionSchema.Parameter::name).toList(),
                schema.variadic(),
                this::call);
    }

    /** A provider that does not answer ends the command. Otherwise {@code try} would take that for a bad argument. */
    private Value call(List<Value> arguments) {
        List<Value> converted = IntStream.range(0, arguments.size())
                .mapToObj(index -> convert(index, arguments.get(index)))
                .toList();
        try {
            Reply reply = providers.forFunctions(source).call(schema, converted);
            if (!reply.errors().isEmpty()) {
                throw OperandException.of(
                        "Error in function call",
                        "The function \"" + schema.name() + "\" failed: " + String.join("; ", reply.errors()) + ".");
            }
            return new ObjectView(ValueSchema.object(Map.of(RESULT, schema.result())), List.of(Entries.NONE))
                    .of(Entries.NONE.with(RESULT, reply.value()))
                    .get(RESULT);
        } catch (RemoteException e) {
            throw new UserError("Cannot call the function " + schema.name() + ": " + ProviderType.reason(e) + ".", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new UserError("The call of the function " + schema.name() + " was interrupted.", e);
        }
    }

    private Value convert(int index, Value argument) {
        FunctionSchema.Parameter parameter = schema.parameter(index);
        try {
            return ConfigValues.convert(parameter.type(), argument, parameter.name());
        } catch (UserError e) {
            throw OperandException.forOperand(index, "Invalid function argument", String.valueOf(e.getMessage()));
        }
    }
}
