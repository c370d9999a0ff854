# Writing a Message or a WebhookEvent finds the serializer of its class by reflection.
-keepclassmembers class parley.chat.model.*Message, parley.chat.model.*Event {
    static ** Companion;
}
-keepclassmembers class parley.chat.model.*Message$Companion, parley.chat.model.*Event$Companion {
    kotlinx.serialization.KSerializer serializer(...);
}

# SqliteStore needs classes that only Android has.
-dontwarn android.database.**
