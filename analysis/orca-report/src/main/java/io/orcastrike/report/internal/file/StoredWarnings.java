package io.orcastrike.report.internal.file;

import io.orcastrike.result.Fault;
import io.orcastrike.result.internal.wording.FaultWording;
import io.orcastrike.shaded.jackson.annotation.JsonProperty;
import io.orcastrike.shaded.jackson.core.JsonGenerator;
import io.orcastrike.shaded.jackson.databind.JavaType;
import io.orcastrike.shaded.jackson.databind.JsonNode;
import io.orcastrike.shaded.jackson.databind.SerializerProvider;
import io.orcastrike.shaded.jackson.databind.annotation.JsonAppend;
import io.orcastrike.shaded.jackson.databind.cfg.MapperConfig;
import io.orcastrike.shaded.jackson.databind.introspect.AnnotatedClass;
import io.orcastrike.shaded.jackson.databind.introspect.BeanPropertyDefinition;
import io.orcastrike.shaded.jackson.databind.module.SimpleModule;
import io.orcastrike.shaded.jackson.databind.node.ObjectNode;
import io.orcastrike.shaded.jackson.databind.ser.VirtualBeanPropertyWriter;
import io.orcastrike.shaded.jackson.databind.util.Annotations;
import java.util.List;

/**
 * Stores a warning's sentence and its topic beside its fields. These are the fields of a {@link
 * Fault.Message}, so a release that does not know a warning can still show it.
 */
public final class StoredWarnings {
  private static final List<String> KINDS =
      ReportMapper.kinds(Fault.class).map(Class::getSimpleName).toList();

  private StoredWarnings() {}

  @JsonAppend(props = @JsonAppend.Prop(name = "text", value = Sentence.class))
  interface AsMessage {
    @JsonProperty
    Fault.Topic topic();
  }

  @JsonAppend
  interface WithOwnText {}

  static void addTo(SimpleModule module) {
    module.setMixInAnnotation(Fault.Warning.class, AsMessage.class);
    module.setMixInAnnotation(Fault.Message.class, WithOwnText.class);
  }

  /** Turns each warning of an unknown kind into a message, anywhere in a document. */
  public static void replaceUnknown(JsonNode document) {
    for (JsonNode faults : document.findValues("faults")) {
      for (JsonNode each : faults) {
        replaceUnknown(each); // the fault of a threshold has that threshold's faults
        if (each instanceof ObjectNode fault
            && fault.has("topic")
            && !KINDS.contains(fault.path("kind").asText())) {
          fault.put("kind", "Message");
        }
      }
    }
  }

  private static final class Sentence extends VirtualBeanPropertyWriter {
    private static final long serialVersionUID = 1L;

    /** A fault does not know its run, so the sentence names a drone as that of a swarm would. */
    private static final FaultWording WORDING = new FaultWording(2);

    Sentence() {}

    Sentence(BeanPropertyDefinition property, Annotations annotations, JavaType type) {
      super(property, annotations, type);
    }

    @Override
    protected Object value(Object fault, JsonGenerator json, SerializerProvider provider) {
      return WORDING.sentence((Fault) fault).inFull();
    }

    @Override
    public VirtualBeanPropertyWriter withConfig(
        MapperConfig<?> config,
        AnnotatedClass owner,
        BeanPropertyDefinition property,
        JavaType type) {
      return new Sentence(property, owner.getAnnotations(), type);
    }
  }
}
