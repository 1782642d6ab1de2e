{{- if not .Values.redis.address }}
{{- $name := printf "%s-redis" .Release.Name }}
{{- if not .Values.redis.secret }}
# Whoever reaches the Redis can have drones run code, so nobody else may know its password.
apiVersion: v1
kind: Secret
metadata:
  name: {{ $name }}
  labels:
    {{- include "orca.labels" . | nindent 4 }}
stringData:
  password: {{ randAlphaNum 32 }}
---
{{- end }}
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  labels:
    {{- include "orca.labels" . | nindent 4 }}
spec:
  selector:
    app.kubernetes.io/instance: {{ .Release.Name }}
    app.kubernetes.io/component: {{ ternary "leader" "redis" (eq .Values.drones.kind "Job") }}
  ports:
    - name: redis
      port: 6379
{{- if ne .Values.drones.kind "Job" }}
---
# Nothing is stored in it, so it may be started anew at any time.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $name }}
  labels:
    {{- include "orca.labels" . | nindent 4 }}
spec:
  replicas: 1
  # Two at once would be two swarms.
  strategy:
    type: Recreate
  selector:
    matchLabels:
      app.kubernetes.io/instance: {{ .Release.Name }}
      app.kubernetes.io/component: redis
  template:
    {{- include "orca.pod" (dict "root" . "component" "redis" "grace" 10 "args" "- redis"
      "resources" .Values.redis.resources "secret" (include "orca.secret" .)) | nindent 4 }}
{{- end }}
{{- end }}
