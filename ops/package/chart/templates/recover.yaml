# Always present, because a pod that mounts it can outlive the values `rejoin` and `restore`.
apiVersion: v1
kind: ConfigMap
metadata: {name: paxledger-recover}
data:
  recover.py: |
    {{- .Files.Get "scripts/recover.py" | trim | nindent 4 }}
